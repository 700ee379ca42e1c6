package io.faultline.course.roster;

import io.faultline.account.person.PersonName;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What a column of a list holds, by the names that learning platforms, offices and people give it, in the
/// languages of their courses. Where a list has several columns of a kind, the one whose name stands first here is
/// taken.
enum Column {
    /// Written by the export, and read as it stands: `Lee, Ann` is not turned around.
    EXACT_NAME("Name on roster"),
    NAME("""
            Name, Full name, Student name, Learner, Learner name, Display name, Participant, Attendee, LastFirst
            Vollständiger Name, Vor- und Nachname, Nachname und Vorname, Teilnehmer, Teilnehmer/in, Teilnehmername
            Nom complet, Prénom et nom, Nom et prénom, Nom prénom, Nombre completo, Nombre y apellidos, Apellidos y nombre
            Nome completo, Nome e cognome, Cognome e nome, Naam, Volledige naam, Imię i nazwisko, Nazwisko i imię
            Namn, Fullständigt namn, Navn, Fullt navn, Fulde navn, Nimi, Koko nimi, Jméno a příjmení, Příjmení a jméno
            Celé jméno, Meno a priezvisko, Név, Teljes név, Nume complet, Nume și prenume, Ime i prezime, Ime in priimek
            Ad Soyad, Adı Soyadı, ФИО, Полное имя, ПІБ, Ονοματεπώνυμο, 氏名, 姓名, 名前, 이름, 성명, الاسم, الاسم الكامل, שם מלא"""),
    LISTED_NAME("Student"),
    FIRST_NAME("""
            First name, Given name, First, Forename, Vorname, Vorname(n), Rufname, Prénom, Prénoms, Nombre, Nombres, Nombre(s)
            Nome, Voornaam, Roepnaam, Imię, Förnamn, Tilltalsnamn, Fornavn, Etunimi, Jméno, Křestní jméno, Meno
            Keresztnév, Utónév, Prenume, Ime, Ad, Adı, Имя, Ім'я, Όνομα, 名, الاسم الأول, שם פרטי"""),
    NAME_PREFIX("Tussenvoegsel, Tussenvoegsels, Voorvoegsel, Voorvoegsels"),
    LAST_NAME("""
            Surname, Last name, Family name, Last, Surname(s), Nachname, Familienname, Zuname, Nom, Nom de famille, Nom d'usage
            Apellidos, Apellido(s), Apellido, Primer apellido, Cognome, Cognoms, Sobrenome, Apelido, Achternaam, Familienaam
            Nazwisko, Efternamn, Etternavn, Efternavn, Sukunimi, Příjmení, Priezvisko, Vezetéknév, Családnév, Nume
            Nume de familie, Prezime, Priimek, Soyad, Soyadı, Фамилия, Прізвище, Επώνυμο, 姓, 성, اسم العائلة, שם משפחה"""),
    STUDENT_ID("""
            ID number, SIS User ID, SIS ID, Student ID, Student number, Student no, Student nr, Learner ID, OrgDefinedId
            Matriculation number, Matriculation no, Banner ID, Emplid, External ID
            ID-Nummer, Matrikelnummer, Matrikelnr, Matr.-Nr., Matrikel, Personenkennzeichen
            Numéro d'identification, Numéro étudiant, Numéro d'étudiant, N étudiant, No étudiant, Code étudiant, Matricule
            Número de ID, Número de identificación, Número de alumno, Legajo, DNI, Numero ID, Codice identificativo
            Matricola, Numero di matricola, Número de identificação, Número de aluno, Matrícula, Numer ID, Numer albumu
            Nr albumu, Numer indeksu, Studentnummer, Studentnr, Personnummer, Opiskelijanumero, Osobní číslo, UČO
            Neptun kód, Öğrenci No, Öğrenci numarası, Номер студента, Αριθμός Μητρώου, ΑΜ, 学籍番号, 学号, 학번"""),
    LOGIN("""
            Username, SIS Login ID, Login, Login ID, Login name, User name, User ID, NetID, UserPrincipalName, SamAccountName
            Participant ID (UPN), Anmeldename, Benutzername, Benutzerkennung, Nom d'utilisateur, Identifiant
            Nombre de usuario, Usuario, Nome utente, Nome de usuário, Gebruikersnaam, Nazwa użytkownika, Användarnamn
            Brukernavn, Brugernavn, Käyttäjätunnus, Uživatelské jméno, Felhasználónév, Kullanıcı adı, Логин"""),
    EMAIL("""
            Email address, Email, E-mail, E-mail address, Mail, University email, School email, Institutional email, Work email
            E-mail 1 - Value, E-Mail-Adresse, Mailadresse, Adresse de courriel, Adresse électronique, Courriel, Mél
            Adresse e-mail, Adresse mail, Dirección de correo, Dirección Email, Correo electrónico, Correo
            Correo institucional, Indirizzo email, Email istituzionale, Endereço de email, E-mailadres, Adres e-mail, E-post
            E-postadress, E-postadresse, Sähköposti, Sähköpostiosoite, E-mailová adresa, E-mail cím, E-posta
            Электронная почта, Почта, Електронна пошта, メールアドレス, メール, 邮箱, 电子邮件, 电子邮箱, 이메일, البريد الإلكتروني
            Private email, Personal email"""),
    SECTION("""
            Section, Groups, Group, Group name, Class, Course section, Cohort, Cohort1, Gruppe, Gruppen, Klasse, Groupe, Classe
            Grupo, Clase, Turma, Gruppo, Groep, Klas, Grupa, Grupp, Skupina, Csoport, Ryhmä, Группа, Група, 班级"""),
    CANVAS_ID("ID, Canvas ID");

    /// Who is meant, in front of what is said of them.
    private static final Pattern PERSON =
            Pattern.compile("(?i)^(student|learner|user|participant|attendee|trainee|pupil|member)s?[ _'’]+(s )?");

    private static final Pattern REMARK = Pattern.compile("\\[[^]]*]|\\([^)]*\\)");
    private static final Map<String, Known> KNOWN = known();

    private final List<String> headings;

    Column(String headings) {
        this.headings = List.of(headings.split("\\s*[,،\\n]\\s*"));
    }

    /// A heading that is known.
    ///
    /// @param rank the lower, the more it is what we ask for
    record Known(Column column, int rank) {}

    /// As it stands; else without remarks such as `[Required]`; else without `Student` in front.
    static Optional<Known> known(String heading) {
        var bare = REMARK.matcher(heading).replaceAll("");
        return Stream.of(heading, bare, PERSON.matcher(bare).replaceFirst(""))
                .flatMap(text -> Stream.ofNullable(KNOWN.get(PersonName.keyOf(text))))
                .findFirst();
    }

    static Optional<Column> of(String heading) {
        return known(heading).map(Known::column);
    }

    String heading() {
        return headings.getFirst();
    }

    boolean isName() {
        return ordinal() <= LAST_NAME.ordinal();
    }

    /// The headings of columns that hold names.
    static List<String> names() {
        return Arrays.stream(values())
                .filter(Column::isName)
                .flatMap(column -> column.headings.stream())
                .toList();
    }

    private static Map<String, Known> known() {
        var known = new LinkedHashMap<String, Known>();
        for (var column : values()) {
            for (int rank = 0; rank < column.headings.size(); rank++) {
                known.putIfAbsent(PersonName.keyOf(column.headings.get(rank)), new Known(column, rank));
            }
        }
        return known;
    }
}
