// input-method.js stops the key events of an input method before they reach the page's listeners. Otherwise the Enter that confirms a
// Chinese or Japanese word would also submit the field. Import it before any module that listens for keys.

// Safari 26 and earlier end the composition before they send the key that ended it, so isComposing is false. That key has the code 229.
// A phone's keyboard may send the same code for an ordinary Enter, so such a key is ignored only directly after a composition.
const inputMethodKeyCode = 229;
const delayMaxMs = 100;

let compositionEndMs = -Infinity;

addEventListener("compositionend", (event) => {
  compositionEndMs = event.timeStamp;
}, { capture: true });

addEventListener("keydown", (event) => {
  const endedComposition = event.keyCode === inputMethodKeyCode && event.timeStamp - compositionEndMs < delayMaxMs;
  compositionEndMs = -Infinity;
  if (event.isComposing || endedComposition) {
    event.stopImmediatePropagation();
  }
}, { capture: true });
