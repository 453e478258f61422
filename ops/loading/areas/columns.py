"""Recognise what the columns of a boundary file hold, from their headings and values.

A heading is understood only if all its words are known. So `ward_name` is, and `ward_sarpanch_name`
is not, although no list has every title of a councillor.
"""

import re
import unicodedata
from functools import cached_property

from ops.loading.files import headings


def _words(heading: str) -> str:
    # Without this, Indic vowel signs would split a word.
    return headings.words("".join(c for c in heading if unicodedata.category(c)[0] != "M"))


def _vocabulary(text: str) -> set[str]:
    return set(map(_words, text.split()))


_NAMES = _vocabulary("""
    name names nam nm namelsad label title nom nombre nomb nome naam navn namn nimi nazwa nazev
    nazov naziv nev nume denumire denominazione denom libelle lib bezeichnung nama adi nosaukums
    pavadinimas название наименование назва όνομα 名 名称 名稱 名前 명 이름 اسم الاسم שם नाम ชื่อ""")
_CODES = _vocabulary("""
    code cod cd codigo codi codice kod kode koodi id no nr num numbe number numero nummer key ref
    geoid fips gss insee istat ags pcode cve clave schluessel schlussel tunnus код номер コード 코드
    代码""")
_SMALL_UNITS = _vocabulary("""
    ward wards wd neighborhood neighbourhood neighborho neighbourh neigh nbhd hood precinct beat
    tract suburb locality village parish community area barrio barri bairro colonia freguesia
    quartier quartiere stadtteil ortsteil wijk buurt bydel stadsdel dzielnica osiedle mahalle
    kelurahan desa barangay brgy phuong वार्ड 町 동""")
_LARGE_UNITS = _vocabulary("""
    district dist distrito districte distrikt borough boro lad county city town municipality
    municipio mun corporation zone zona sector division region constituency constituen bezirk
    stadtbezirk gemeinde gemeente stadsdeel commune comuna comune kommune arrondissement localidad
    kecamatan ilce gmina state province adm folder район округ 区 區 구""")
_FILLERS = _vocabulary("of the de del do da du electoral council police municipal census new shape")
_LANGUAGES = _vocabulary("en eng english")
_UNITS = _SMALL_UNITS | _LARGE_UNITS
# Publishers often run words together, as in `wardno`.
_KNOWN_WORD = re.compile(
    "|".join(sorted(_NAMES | _CODES | _UNITS | _FILLERS | _LANGUAGES, key=len, reverse=True))
)
_PERSON = re.compile(
    r"\b(rep|ald|mla|mp)\b|representa|member|councill?or|council(wo)?man|alder|corporator|officer"
    r"|person|mayor|incumbent|supervisor|commissioner|concejal|vereador|conseiller|editor|user"
)
_CONTACT = re.compile(r"phone|mobile|mail|contact|party|\b(tel|fax)\b")
_FIGURE = re.compile(
    r"pop|total|household|voters|leng|perim|acre|hectar|shape (st ?)?area|date|year|\bcount\b"
    r"|\b(no|num|number) ?of|\b(sq|km|ha|m)\b"
)
_ROW_KEY = re.compile(r"global ?id|[gu]uid|^(part|poly|polygon|feature|osm|s|sl|sr) ?(id|no|$)")
_BLANK = re.compile(r"<?null>?|n/a|#n/a|[-?.\u200b\ufeff]+|kml_\d+|untitled polygon", re.IGNORECASE)
_DISTINCT = 0.7
"""An area may have several rows, as for its islands, but a column of regions repeats more."""


def clean(text: str) -> str:
    """Normalise spaces and accents. A placeholder such as `<Null>` becomes empty."""
    text = unicodedata.normalize("NFC", " ".join(text.split()))
    return "" if _BLANK.fullmatch(text) else text


def are_distinct(values: list[str] | list[tuple[str, str]]) -> bool:
    return len(set(values)) > _DISTINCT * len(values)


class Column:
    """A column, with its value for each usable polygon by the polygon's index in the file."""

    def __init__(self, heading: str, values: dict[int, str]) -> None:
        self.heading = heading
        self.values = {row: clean(text) for row, text in values.items()}
        self.filled = [text for text in self.values.values() if text]
        self.is_distinct = are_distinct(self.filled)
        self._text = _words(heading[:100])
        words: list[str] = []
        for word in re.findall(r"[^\d ]+", self._text):
            parts = _KNOWN_WORD.findall(word)
            words += parts if "".join(parts) == word else re.split("(name|code|nm$|cd$)", word)
        words = ["ward" if word in ("wd", "wards") else word for word in words]
        self.subject = set(words) - _NAMES - _CODES - _FILLERS - _LANGUAGES - {""}
        self.is_understood = bool(words) and self.subject <= _UNITS
        self.says_name = not _NAMES.isdisjoint(words)
        self.says_code = not _CODES.isdisjoint(words) and not self.says_name
        self.is_translation = not _LANGUAGES.isdisjoint(words)
        self.is_of_small_unit = self.subject <= _SMALL_UNITS
        self.is_of_large_unit = self.is_understood and not self.is_of_small_unit
        self.is_person = bool(_PERSON.search(self._text))
        self.is_contact = bool(_CONTACT.search(self._text))

    @cached_property
    def is_in_words(self) -> bool:
        return self._mostly(r"[^\W\d_]{3}|[^\W\d\x00-\x7f]|^\D+$")

    @cached_property
    def looks_like_codes(self) -> bool:
        """Whether the values have digits and one length, as official codes do."""
        return len(set(map(len, self.filled))) == 1 and self._mostly(r"^(?=.*\d)[\w-]{3,20}$")

    @cached_property
    def may_identify(self) -> bool:
        """False for columns of people, measurements, links and row numbers."""
        if not self.filled or self.is_person or self.is_contact or self._is_row_key():
            return False
        is_figure = self._text == "area" or _FIGURE.search(self._text)
        if is_figure and not self.is_in_words:
            return False
        return not self._mostly(r"^(-?\d+\.\d{3,}$|\d{4}[-/]\d\d[-/]\d\d|https?:|<)")

    def _is_row_key(self) -> bool:
        if self._text == "id":  # A WFS server numbers its rows as `wards.1`.
            numbers = [text.rpartition(".")[2] for text in self.values.values()]
            return any(numbers == [str(row + first) for row in self.values] for first in (0, 1))
        return bool(headings.ROW_NUMBER.search(self._text) or _ROW_KEY.search(self._text))

    def _mostly(self, pattern: str) -> bool:
        search = re.compile(pattern).search
        return 2 * sum(bool(search(text[:100])) for text in self.filled) > len(self.filled)
