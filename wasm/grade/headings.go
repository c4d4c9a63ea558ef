package grade

import (
	"regexp"
	"slices"
	"strings"
)

// role is what a column of a spreadsheet says about a student.
type role int

const (
	roleNone role = iota
	roleName
	roleFirstName
	roleLastName
	roleMail
	roleID
	roleOther // a known header that doesn't identify the student
)

func (r role) isName() bool { return r >= roleName && r <= roleLastName }

func (r role) identifies() bool { return r != roleNone && r != roleOther }

// headings lists the column headers that forms and LMSs use for each role, with spaces and fillers removed.
var headings = [...]string{
	roleName: `name displayname student participant who respondent nom nombre nome naam namn navn nimi név adsoyad adısoyadı họtên họvàtên
		teilnehmer teilnehmerin étudiant estudiante alumno alumna aluno studente имя фио піб студент
		姓名 学生姓名 學生姓名 氏名 名前 なまえ 学生 學生 이름 성명`,
	roleFirstName: `firstname givenname givennames forename first given vorname vor prénom voornaam imię imiona jméno meno křestníjméno förnamn fornavn etunimi
		keresztnév ad adı ім’я 名 名字`,
	roleLastName: `lastname surname familyname familynames last family nachname familienname nomfamille apellido apellidos cognome sobrenome apelido achternaam
		nazwisko příjmení priezvisko efternamn etternavn efternavn sukunimi vezetéknév soyad soyadı фамилия прізвище 姓 姓氏 성`,
	roleMail: `email mail emailaddress mailaddress emailadresse mailadresse emailadres adresemail adresseemail adressemail adressecourriel courriel
		correo correoelectrónico direccióncorreo direccióncorreoelectrónico indirizzoemail endereçoemail emailováadresa eposta epostaadresi
		почта электроннаяпочта адресэлектроннойпочты 邮箱 电子邮箱 电子邮件 电子邮件地址 邮箱地址 電子郵件 電子郵件地址 電子郵件信箱 信箱
		メール メールアドレス 이메일 이메일주소`,
	roleID: `id sid uid uin netid studentid studentnumber studentno idnumber userid username user login loginid sisid sisuserid sisloginid identifier
		orgdefinedid rollnumber rollno matriculationnumber matrikelnummer matrikelnr idnummer nutzername benutzername anmeldename kennung
		numéroétudiant numérodétudiant nétudiant numérodidentification identifiant nomdutilisateur matricule matrícula matricola códigoidentificativo
		númeroid númeroidentificación nombreusuario usuario studentnummer gebruikersnaam numerindeksu nrindeksu numeralbumu nralbumu numerid učo
		öğrencino логин индивидуальныйномер номерзачетнойкнижки номерстуденческого 学号 學號 工号 用户名 帳號 学籍番号 学生番号 idナンバ ユーザー名 ユーザ名 학번 아이디`,
	roleOther: `link links url result results resultlink answer response submission onlinetext timestamp starttime startdate section group grade
		ergebnis zeitstempel lien horodateur enlace odkaz ссылка 链接 结果链接 序号 連結 リンク タイムスタンプ 링크`,
}

// fillers are words that don't change a column header's meaning. The Chinese and Japanese ones are removed as
// substrings, because those languages have no spaces.
const (
	fillers = `your my what whats is please enter type write the of and full complete preferred university school campus institutional recipient required
		wie ist lautet dein deine ihr ihre und vollständiger quel est votre ton et de du lutilisateur complet cuál es tu su y del completo seu il tuo wat je uw en volledige twoje i a vaše celé
		ваше ваша ваш и полное`
	eastAsianFillers = `请输入 请填写 請輸入 請填寫 您的 你的 是 必填 あなたの を入力してください を記入してください お`
)

// otherPeople are words that show that a column is about somebody other than the student.
const otherPeople = `partner partners partnerin teammate tutor tutors tutorin ta teacher instructor lecturer supervisor advisor marker grader parent
	group team gruppe binôme tuteur enseignant compañero profesor prowadzący
	buddy mentor classmate classmates collaborator collaborators discuss discussed helped worked reviewer reviewers peer peers friend friends`

// groupWords name a group that hands in together.
const groupWords = `team|group|gruppe|groupe|grupo|gruppo|groep|grupp|grupa|grup|skupina|csoport|ryhma|equipe|equipo|squadra|zespol|binome|pair|` +
	`группа|група|команда|组|組|队|隊|グループ|チーム|그룹|팀|조`

var (
	// groupHeading matches "Project team" and "Group no.", but not "Team remarks". These patterns apply to text that
	// the words function has normalized.
	groupHeading = regexp.MustCompile(`(` + groupWords + `)s? ?(name|number|nummer|no|nr|id|名|名称|号|别|別)?$`)
	// groupPrefix matches the start of "teamred" and "groupno3", in which spaces have been removed.
	groupPrefix  = regexp.MustCompilePOSIX(`^(` + groupWords + `)((number|nummer|no|nr)([0-9]))?`)
	groupName    = regexp.MustCompile(`^(` + groupWords + `)[ \d]`)
	sectionTitle = regexp.MustCompile(`^(section|` + groupWords + `) (\pL|\d+)$`)
)

// rowLabel classifies a row of a class list that isn't a student, by its first cell.
type rowLabel int

const (
	labelNone   rowLabel = iota
	labelPoints          // the row states each column's maximum points
	labelOther
)

// rowLabels lists the known labels, with spaces removed. None of them is a common name.
var rowLabels = [...]string{
	labelPoints: `points pointspossible possiblepoints maxpoints maximumpoints maximum maximumgrade maxscore outof maxpunkte maximalpunktzahl barème
		puntosposibles 满分 滿分 配点 満点 만점`,
	labelOther: `date duedate average classaverage overallaverage averagescore mean stddev standarddeviation median total totals classtotal grandtotal subtotal sum
		durchschnitt mittelwert summe gesamt moyenne promedio 平均 平均分 合计 合計 总计 평균`,
}

// maximumWords, and words that begin with "maxim", mark a column that holds the maximum points.
var maximumWords = words("possible bestwertung massima maksymalna maksimum максимальная 满分 最高分 最高成绩 最大評点")

// pointsWords may appear next to maximumWords.
var pointsWords = words("points point pts score grade mark marks punkte punktzahl puntos")

func labelOf(cell string) rowLabel { return labelByText[strings.Join(words(cell), "")] }

var (
	labelByText   = map[string]rowLabel{}
	roleByHeading = map[string]role{}
	fillerWords   = words(fillers)
	othersWords   = words(otherPeople)

	questionNumber = regexp.MustCompile(`^(q|g\d+q)?\d+$`)
	remark         = regexp.MustCompile(`[(（\[].*`)
)

func init() {
	for label, list := range rowLabels {
		for _, text := range words(list) {
			labelByText[text] = rowLabel(label)
		}
	}
	for r, list := range headings {
		for heading := range strings.FieldsSeq(list) {
			roleByHeading[strings.Join(words(heading), "")] = role(r)
		}
	}
}

func withoutFillers(word string) string {
	for filler := range strings.FieldsSeq(eastAsianFillers) {
		word = strings.ReplaceAll(word, filler, "")
	}
	return word
}

func isAboutOthers(heading string) bool {
	return slices.ContainsFunc(words(heading), func(word string) bool { return slices.Contains(othersWords, word) })
}

// roleOf returns the role that a column header implies. All of its words must be known, so that "Name of your partner"
// has no role.
func roleOf(heading string) role {
	const bytesMax = 150
	if len(heading) > bytesMax {
		return roleNone
	}
	r := roleOfWords(words(heading))
	const remarkWordsMax = 2 // as in "Name (required)"; a longer remark may change the question
	if r == roleNone && !isAboutOthers(heading) && len(words(remark.FindString(heading))) <= remarkWordsMax {
		r = roleOfWords(words(remark.ReplaceAllString(heading, "")))
	}
	return r
}

func roleOfWords(all []string) role {
	var parts []string
	for i, word := range all {
		isNumber := len(parts) == 0 && questionNumber.MatchString(word)
		isLabel := i == len(all)-1 && len(word) == 1 && len(parts) == 1 // as in "Section A"
		if isLabel || !slices.Contains(fillerWords, word) && !isNumber {
			parts = append(parts, withoutFillers(word))
		}
	}
	if r := roleByHeading[strings.Join(parts, "")]; r != roleNone || len(parts) < 2 {
		return r
	}
	if parts[0] == "student" || parts[0] == "students" {
		return roleOfWords(parts[1:])
	}
	return roleOfSeveral(parts)
}

// roleOfSeveral returns the role of a column header with several known words, as in "First and last name" or "姓名 Name".
func roleOfSeveral(parts []string) role {
	var roles []role
	for _, part := range parts {
		roles = append(roles, roleByHeading[part])
	}
	slices.Sort(roles)
	roles = slices.Compact(roles)
	switch lowest, highest := roles[0], roles[len(roles)-1]; {
	case lowest == highest:
		return lowest
	case !lowest.isName() || !highest.isName():
		return roleNone
	case slices.Contains(roles, roleFirstName) && slices.Contains(roles, roleLastName):
		return roleName
	default:
		return highest
	}
}
