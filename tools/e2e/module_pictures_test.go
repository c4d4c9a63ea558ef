package e2e_test

import "testing"

// pictureTools is the setup of the tests of shapes.js and picture.js. Their fixtures have fixed sizes, and a fake measures
// text, so that the shapes do not depend on the installed fonts.
const pictureTools = `
	// A letter is half as wide as the font's size, and twice that if it is bold.
	CanvasRenderingContext2D.prototype.measureText = function (text) {
		const size = Number(/(\d+)px Face/.exec(this.font)[1]);
		return { width: text.length * size * (/^600/.test(this.font) ? 1 : 0.5), fontBoundingBoxAscent: size * 0.75, fontBoundingBoxDescent: size * 0.25 };
	};
	const show = (html) => {
		document.body.innerHTML = "<style>body { font: 20px/40px Face; color: #001 }" +
			"div, svg { position: absolute; box-sizing: border-box; left: 10px; top: 20px; width: 40px; height: 30px }</style>" + html;
	};
	// describe returns the tag, the attributes and the contents of a shape. It leaves out the body's font.
	const describe = (shape) => [
		shape.localName,
		...[...shape.attributes].map(({ name, value }) => name + "=" + value).filter((a) => !/^(font-family=Face|font-size=20px)$/.test(a)),
		...[...shape.childNodes].map((child) => child instanceof Text ? "'" + child.data + "'" : "(" + describe(child) + ")"),
	].join(" ");
	const logShapes = (shapes) => [...shapes].forEach((shape) => log(describe(shape)));
	const shapes = load("shapes.js");
	const sheet = document.createElementNS("http://www.w3.org/2000/svg", "g");
`

func TestSVGBecomesStandaloneShapes(t *testing.T) {
	runModuleTests(t, pictureTools+`
		const colour = (css) => log(shapes.colourAttributes("stroke", css));
		const draw = (svg) => {
			show("<svg>" + svg + "</svg>");
			shapes.drawSVG($("svg"), sheet, $("svg").getScreenCTM().inverse());
			logShapes(sheet.children);
		};`, []moduleTest{
		{"rgb", `colour("rgb(1, 2, 3)"); colour("rgba(1, 2, 0, 0.5)")`, "{stroke:rgb(1,2,3)} | {stroke:rgb(1,2,0),stroke-opacity:0.5}"},
		{"a mixed colour", `colour("color(srgb 1 0.5 2e-7 / 0.25)")`, "{stroke:rgb(255,128,0),stroke-opacity:0.25}"},
		{"no colour", `colour("none"); colour("rgba(1, 2, 3, 0)")`, "{stroke:none} | {stroke:none}"},
		{"the nearest background, or white", `show('<p style="background: red"><b></b></p>'); log(shapes.backgroundFill($("b")), shapes.backgroundFill(document.body))`,
			"{fill:rgb(255,0,0)} {fill:rgb(255,255,255)}"},
		{"only attributes that draw", `draw('<circle r="2" class="a" id="b" style="fill: red" role="img" tabindex="0" data-a="" aria-label="c"/>')`, "circle r=2 fill=rgb(255,0,0)"},
		{"nothing that is invisible", `draw('<title>a</title><g display="none"><rect/></g><rect visibility="hidden"/><rect style="clip-path: inset(50%)"/><rect fill="none"/>')`, ""},
		{"transforms move to the shape", `draw('<g transform="translate(3 4)"><rect transform="matrix(2 0.1234 0.5 3 1 2)"/></g>')`, "rect transform=matrix(2 0.123 0.5 3 4 6) fill=rgb(0,0,0)"},
		{"opacities", `draw('<g opacity="0.5"><rect style="opacity: 0.25; fill-opacity: 0.75; stroke-opacity: 0.5"/></g>')`,
			"g opacity=0.5 (rect opacity=0.25 fill-opacity=0.75 stroke-opacity=0.5 fill=rgb(0,0,0))"},
		{"a stroke", `draw('<g fill="none" stroke="red" stroke-width="2" stroke-dasharray="3" stroke-dashoffset="4" stroke-linecap="round" stroke-linejoin="bevel"><path/></g>')`,
			"path fill=none stroke=rgb(255,0,0) stroke-width=2px stroke-dasharray=3px stroke-dashoffset=4px stroke-linecap=round stroke-linejoin=bevel"},
		{"dashes relative to a length", `draw('<g fill="none" stroke="red"><path d="M0 0H10" pathLength="3" style="stroke-dasharray: 1 3; stroke-dashoffset: 2"/><path pathLength="3"/></g>')`,
			"path d=M0 0H10 fill=none stroke=rgb(255,0,0) stroke-dasharray=3.33 10 stroke-dashoffset=6.67 | path fill=none stroke=rgb(255,0,0)"},
		{"a font", `draw('<text text-anchor="end" style="font: 600 12px Other; letter-spacing: 1px; text-decoration: underline">a</text>')`,
			"text font-size=12px font-family=Other font-weight=600 letter-spacing=1px text-anchor=end text-decoration=underline fill=rgb(0,0,0) 'a'"},
		{"a halo behind the letters", `draw('<text x="1" style="stroke: red">a</text>')`, "text x=1 stroke=rgb(255,0,0) fill=none 'a' | text x=1 fill=rgb(0,0,0) 'a'"},
	})
}

func TestHTMLBecomesShapes(t *testing.T) {
	runModuleTests(t, pictureTools+`
		const draw = (style, html = "", origin = { left: 0, top: 0, zoom: 1 }) => {
			show('<div style="' + style + '">' + html + "</div>");
			shapes.drawHTML($("div"), sheet, origin);
			logShapes(sheet.children);
		};
		// logLines logs x, y and the text of each line. The real font moves a line by up to a pixel, so y is rounded.
		const logLines = (style, html) => {
			show('<div style="' + style + '">' + html + "</div>");
			shapes.drawHTML($("div"), sheet, { left: 0, top: 0, zoom: 1 });
			sheet.querySelectorAll("text").forEach((text) =>
				log(text.getAttribute("x"), Math.round(text.getAttribute("y") / 5) * 5, text.getAttribute("text-anchor") ?? "start", text.textContent));
		};`, []moduleTest{
		{"nothing that is invisible", `draw("color: transparent", 'a<input style="background: red"><p hidden style="background: red"></p>')`, ""},
		{"origin and zoom", `draw("", '<div style="background: red"></div><svg><rect/></svg>', { left: 4, top: 6, zoom: 2 })`,
			"rect x=8 y=17 width=20 height=15 rx=0 fill=rgb(255,0,0) | rect transform=matrix(0.5 0 0 0.5 8 17) fill=rgb(0,0,0)"},
		{"a border over the background", `draw("background: red; border: 2px solid blue; border-radius: 5px")`,
			"rect x=11 y=21 width=38 height=28 rx=4 fill=rgb(255,0,0) | rect x=11 y=21 width=38 height=28 rx=4 fill=none stroke=rgb(0,0,255) stroke-width=2"},
		{"dashes", `draw("border: 4px dashed blue")`, "rect x=12 y=22 width=36 height=26 rx=0 fill=none stroke=rgb(0,0,255) stroke-width=4 stroke-dasharray=10 8"},
		{"dots", `draw("border: 2px dotted blue")`, "rect x=11 y=21 width=38 height=28 rx=0 fill=none stroke=rgb(0,0,255) stroke-width=2 stroke-dasharray=2 2.4"},
		{"an outline", `draw("outline: 2px solid blue; outline-offset: 3px")`, "rect x=6 y=16 width=48 height=38 rx=4 fill=none stroke=rgb(0,0,255) stroke-width=2"},
		{"a translucent background", `draw("background: rgb(0 0 255 / 0.5)")`, "rect x=10 y=20 width=40 height=30 rx=0 fill=rgb(0,0,255) fill-opacity=0.5"},
		{"no shadow, and no other outline", `draw("box-shadow: 0 -3px red; outline: 1px dashed")`, ""},
		{"wrapped lines", `logLines("width: 1px", "<div></div>  <div></div>ab cd")`, "10 45 start ab | 10 85 start cd"},
		{"lines below a box that hides them", `logLines("white-space: pre; overflow: hidden", "a\nb")`, "10 45 start a"},
		{"line breaks", `logLines("white-space: pre", " a b \n \nc")`, "10 45 start  a b | 10 125 start c"},
		{"centred text", `logLines("text-align: center", "a")`, "30 45 middle a"},
		{"inline text stays in its place", `logLines("width: 0; text-align: center", "<span>a</span>")`, "10 45 start a"},
		{"text that overflows is cut", `for (const width of [59, 58, 15]) logLines("overflow: hidden; padding: 0 3px; border: 2px solid; width: " + width + "px", "abcde"), sheet.replaceChildren()`,
			"15 45 start abcde | 15 45 start abc… | 15 45 start …"},
	})
}

func TestPicturesHaveTheirPartsInPlace(t *testing.T) {
	runModuleTests(t, pictureTools+`
		const { drawPicture } = load("picture.js");
		const draw = async (root) => {
			const blob = await drawPicture(root, false);
			const svg = new DOMParser().parseFromString(await blob.text(), blob.type).documentElement;
			log(...["width", "height", "viewBox"].map((name) => svg.getAttribute(name)));
			return [...svg.children];
		};
		const showPage = (css, html = "") => show(
			"<style>" + css + '</style><svg data-root="stage"><rect x="10" y="30" width="100" height="50"/></svg>' + html);
		// layout logs the size of the handout and the place of the stage.
		const layout = async () => log(...(await draw("handout")).slice(1).map((part) => part.getAttribute("transform")));
		const caption = async (html) => {
			showPage("", '<div class="say">' + html + "</div>");
			return (await draw("handout")).slice(2);
		};
		const themed = "svg { background: #000; transition: background 99s } [data-theme=light] svg { background: #eee }";`, []moduleTest{
		{"a region", `show('<svg data-root="a" style="background: red"></svg>'); logShapes(await draw("a"))`, "40 30 0 0 40 30 | rect x=0 y=0 width=40 height=30 fill=rgb(255,0,0)"},
		{"a region with a view box", `show('<svg data-root="a" viewBox="1 2 80 60"><rect/></svg>'); logShapes(await draw("a"))`,
			"40 30 1 2 80 60 | rect x=1 y=2 width=80 height=60 fill=rgb(255,255,255) | rect fill=rgb(0,0,0)"},
		{"a PNG", `
			show('<svg data-root="a" style="background: red"><rect x="20" y="15" width="20" height="15" fill="blue"/></svg>');
			const blob = await drawPicture("a", true), image = await createImageBitmap(blob), context = document.createElement("canvas").getContext("2d");
			context.drawImage(image, 0, 0);
			log(blob.type, image.width, image.height, ...[[0, 0], [38, 28], [42, 32], [79, 59]].map((at) => context.getImageData(...at, 1, 1).data.join()))`,
			"image/png 80 60 255,0,0,255 255,0,0,255 0,0,255,255 0,0,255,255"},
		{"a handout", `showPage(""); logShapes(await draw("handout")); log(document.body.dataset)`,
			"480 110 0 0 480 110 | rect x=0 y=0 width=480 height=110 fill=rgb(255,255,255) | g transform=translate(180 -10) (rect x=10 y=30 width=100 height=50 fill=rgb(0,0,0)) | {}"},
		{"the stage is cropped", `showPage("svg { width: 400px !important; height: 300px !important }"); $("svg").setAttribute("viewBox", "0 0 400 300"); await draw("stage")`,
			"130 90 0 10 130 90"},
		{"the card is below the stage", `showPage("", '<div class="card-slot"><div style="width: 200px; height: 40px"></div></div>'); $("rect").setAttribute("width", 600); await layout()`,
			"640 160 0 0 640 160 | translate(10 -10)"},
		{"a wide stage", `showPage(""); $("rect").setAttribute("width", 600); await layout()`, "640 110 0 0 640 110 | translate(10 -10)"},
		{"a sentence, a question and an answer", `logShapes(await caption(
			'<div class="said"><p>a \n b</p><p class="hint">x</p><p class="ending">y</p><p class="question">c</p></div><div class="answers"><button>d</button></div>'))`,
			"480 188 0 0 480 188 | text x=20 y=112 font-size=16px font-weight=400 fill=rgb(0,0,17) 'a b' | text x=20 y=138 font-size=16px font-weight=600 fill=rgb(0,0,17) 'c' | " +
				"circle cx=25 cy=158.5 r=4.5 fill=none stroke=rgb(0,0,17) | text x=38 y=164 font-size=16px font-weight=400 fill=rgb(0,0,17) 'd'"},
		{"lines that fit the width", `
			const words = (...lengths) => lengths.map((n) => "a".repeat(n)).join(" ");
			const parts = await caption('<div class="said"><p>' + words(60, 53, 1, 54, 1) + '</p><p class="question">' + words(25, 1, 1) +
				'</p></div><div class="answers"><button>' + words(50, 1, 51, 1) + "</button></div>");
			log(...parts.map((part) => (part.getAttribute("y") ?? part.getAttribute("cy")) + ":" + part.textContent.length))`,
			"480 320 0 0 480 320 | 112:60 134:55 156:54 178:1 204:27 226:1 246.5:0 252:52 274:51 296:1"},
		{"the printed look comes and goes at once", `
			Object.assign(document.body.dataset, { theme: "dark" });
			showPage(themed);
			$("svg").getBoundingClientRect();
			log((await draw("handout"))[0].getAttribute("fill"), document.body.dataset.theme, getComputedStyle($("svg")).backgroundColor)`,
			"480 110 0 0 480 110 | rgb(238,238,238) dark rgb(0, 0, 0)"},
		{"animations go on", `
			showPage("");
			const animation = $("svg").animate({ color: "red" }, 1e6);
			await layout();
			log(animation.playState)`, "480 110 0 0 480 110 | translate(180 -10) | running"},
		{"the look is restored after a failure", `showPage(themed); $("svg").remove(); await draw("handout").catch(() => log("failed", document.body.dataset))`, "failed {}"},
	})
}
