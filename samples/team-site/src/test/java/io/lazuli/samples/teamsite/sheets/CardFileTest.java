package io.lazuli.samples.teamsite.sheets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class CardFileTest {
    private static String card(String version, String lines) {
        return ("BEGIN:VCARD\nVERSION:" + version + "\n" + lines + "END:VCARD\n").replace("\n", "\r\n");
    }

    @Test
    void cardsOfPhonesAreReadAndNothingButPhotosIsLost() {
        Reading read = Reading.of(card("2.1", """
                N;CHARSET=UTF-8;ENCODING=QUOTED-PRINTABLE:=4D=C3=BC=6C=6C=
                =65=72;=4A=C3=B6=72=67;;;
                TEL;CELL:0171 1
                TEL;CELL;PREF:0171 2
                PHOTO;ENCODING=BASE64;JPEG:/9j/4AAQ
                 SkZJRgAB

                """) + card("3.0", """
                FN:Ada Lovelace
                ORG:Engines\\, Ltd;Research
                item1.EMAIL;type=INTERNET:old@example.org
                item2.EMAIL;type=INTERNET;type=pref:ada@example.org
                item2.X-ABLabel:_$!<Other>!$_
                BDAY;X-APPLE-OMIT-YEAR=1604:1604-12-10
                PHOTO;ENCODING=b;TYPE=JPEG:/9j/4AAQ
                """) + card("4.0", """
                ORG:Acme
                TEL;VALUE=uri;TYPE="work,voice":tel:+1-555-0100;ext=7
                TEL;TYPE=fax:555-0101
                BDAY:19700102
                """));
        assertEquals(List.of("Jörg Müller|||||0171 2|||Mobile: 0171 1",
                "Ada Lovelace|Engines, Ltd||ada@example.org|||||Department: Research\nMail: old@example.org\nBirthday: --12-10",
                "Acme|Acme|||+1-555-0100 x7|||1970-01-02|Fax: 555-0101"), read.rows());
        assertEquals("The file has 2 photos. Photos are not imported. These fields of the cards are not imported: X-ABLABEL.",
                read.notes());
    }

    @Test
    void cardsOfOutlookHaveTheirOwnCharacterSet() {
        Map.of("windows-1252", "Jörg", "windows-1251", "Иван").forEach((charset, name) -> assertEquals(
                List.of(name + "||||||||é\nb"), Reading.of(card("2.1", "FN;CHARSET=" + charset + ":" + name
                        + "\nNOTE;CHARSET=Windows-1252;ENCODING=QUOTED-PRINTABLE:=E9=0D=0A=\nb\n")
                        .getBytes(Charset.forName(charset))).rows()));
    }

    @Test
    void aCardThatWouldFillTheHeapIsNotParsed() {
        assertEquals(List.of("1: The card has more than 4 MB. Remove its photo."),
                Reading.of(card("3.0", "PHOTO;ENCODING=b:" + "A".repeat(4 << 20) + "\n"), "title", "0").rows());
        assertEquals(List.of("1: The card has more than 200,000 parts."),
                Reading.of(card("3.0", "N:" + "a,".repeat(200_000) + "\n"), "title", "0").rows());
    }

    @Test
    void aBrokenCardIsNamedAndSpoilsNoOther() {
        assertEquals(List.of("1: The card has no end. The file may be cut off.", "Bob||||||||Birthday: soon",
                "3: The card is empty."),
                Reading.of("BEGIN:VCARD\nFN:Ada\n" + card("3.0", "FN:Bob\nBDAY:soon\n") + card("3.0", ""), "title", "0").rows());
    }

    @Test
    void aBirthdayWithoutAYearGoesIntoTheNotesAndOtherFieldsAreNamed() {
        for (String version : List.of("2.1", "3.0", "4.0")) {
            for (String day : List.of("--0312", "--03-12", "0000-03-12", "16040312")) {
                Reading read = Reading.of(card(version, "FN:Ada\nBDAY:" + day + "\nANNIVERSARY:20000101\nX-SKYPE:ada\n"));
                assertTrue(read.rows().getFirst().matches("Ada\\|{8}Birthday: --03-?12"), version + read.rows());
                assertEquals("These fields of the cards are not imported: ANNIVERSARY, X-SKYPE.", read.notes());
            }
        }
    }

    private static List<String> ofGoogle(String file) {
        return CardSheet.ifOfGoogle(SheetFile.read(file.getBytes(StandardCharsets.UTF_8), Options.NONE)).lines().stream().skip(1)
                .map(line -> line.cells().stream().map(Cell::text).collect(Collectors.joining("|"))).toList();
    }

    @Test
    void bothLayoutsOfGoogleContactsKeepEachValue() {
        assertEquals(List.of("Dr. Ada King Byron|Engines|Chief|a@example.org|030 3|0171 1|Weg 1\nBonn||Nickname: Addy\n"
                + "Met in May\nCategories: Fair\nAnniversary: 2001-02-03\nMail: b@example.org\nMobile: 0171 2\nBirthday: --12-10",
                "Acme|Acme|||||Ring 2\nKiel|1970-01-02|Fax: 040 1"), ofGoogle("""
                First Name,Middle Name,Last Name,Name Prefix,Nickname,Organization Name,Organization Title,Birthday,Notes,Labels,\
                E-mail 1 - Label,E-mail 1 - Value,Phone 1 - Label,Phone 1 - Value,Phone 2 - Label,Phone 2 - Value,\
                Address 1 - Label,Address 1 - Formatted,Address 1 - Street,Address 1 - City,Event 1 - Label,Event 1 - Value
                Ada,King,Byron,Dr.,Addy,Engines,Chief,--12-10,Met in May,Fair ::: * myContacts,\
                * Work,a@example.org ::: b@example.org,Mobile,0171 1 ::: 0171 2,Home,030 3,\
                Home,"Weg 1
                Bonn",Weg 1,Bonn,Anniversary,2001-02-03
                ,,,,,Acme,,1970-01-02,,* myContacts,,,Work Fax,040 1,,,,,Ring 2,Kiel,,
                """));
        assertEquals(List.of("Bob Meier|Acme|Cook||||||Birthday: --03-12"), ofGoogle("""
                Name,Given Name,Family Name,Birthday,Group Membership,Organization 1 - Name,Organization 1 - Title
                Bob Meier,Bob,Meier,--03-12,* My Contacts,Acme,Cook
                """));
    }
}
