// @ts-check
// Add the country calling code to a phone number that was typed without one. The server validates the number, and removes a trunk prefix
// such as the 0 of 020.

import { currentCountry } from "../shared/city.js";
import { make, say } from "../shared/dom.js";
import { t } from "../shared/words.js";

// Each entry is a two-letter country code followed by that country's calling code. tests/unit/web/test_calling_codes.py checks the list against
// libphonenumber.
const CALLING_CODES = `
AC247 AD376 AE971 AF93 AG1 AI1 AL355 AM374 AO244 AR54 AS1 AT43 AU61 AW297 AX358 AZ994 BA387 BB1 BD880 BE32 BF226 BG359 BH973 BI257
BJ229 BL590 BM1 BN673 BO591 BQ599 BR55 BS1 BT975 BW267 BY375 BZ501 CA1 CC61 CD243 CF236 CG242 CH41 CI225 CK682 CL56 CM237 CN86
CO57 CR506 CU53 CV238 CW599 CX61 CY357 CZ420 DE49 DJ253 DK45 DM1 DO1 DZ213 EC593 EE372 EG20 EH212 ER291 ES34 ET251 FI358 FJ679
FK500 FM691 FO298 FR33 GA241 GB44 GD1 GE995 GF594 GG44 GH233 GI350 GL299 GM220 GN224 GP590 GQ240 GR30 GT502 GU1 GW245 GY592 HK852
HN504 HR385 HT509 HU36 ID62 IE353 IL972 IM44 IN91 IO246 IQ964 IR98 IS354 IT39 JE44 JM1 JO962 JP81 KE254 KG996 KH855 KI686 KM269
KN1 KP850 KR82 KW965 KY1 KZ7 LA856 LB961 LC1 LI423 LK94 LR231 LS266 LT370 LU352 LV371 LY218 MA212 MC377 MD373 ME382 MF590 MG261
MH692 MK389 ML223 MM95 MN976 MO853 MP1 MQ596 MR222 MS1 MT356 MU230 MV960 MW265 MX52 MY60 MZ258 NA264 NC687 NE227 NF672 NG234 NI505
NL31 NO47 NP977 NR674 NU683 NZ64 OM968 PA507 PE51 PF689 PG675 PH63 PK92 PL48 PM508 PR1 PS970 PT351 PW680 PY595 QA974 RE262 RO40
RS381 RU7 RW250 SA966 SB677 SC248 SD249 SE46 SG65 SH290 SI386 SJ47 SK421 SL232 SM378 SN221 SO252 SR597 SS211 ST239 SV503 SX1 SY963
SZ268 TA290 TC1 TD235 TG228 TH66 TJ992 TK690 TL670 TM993 TN216 TO676 TR90 TT1 TV688 TW886 TZ255 UA380 UG256 US1 UY598 UZ998 VA39
VC1 VE58 VG1 VI1 VN84 VU678 WF681 WS685 XK383 YE967 YT262 ZA27 ZM260 ZW263`;

/**
 * If the text is a phone number without a calling code, prepend the calling code of the walker's country. Other text,
 * such as an e-mail address, is only trimmed.
 * @param {string} text
 */
export async function withCallingCode(text) {
  // Remove the invisible direction marks that phones copy along with a number.
  const typed = text.replace(/\p{Cf}/gu, "").trim();
  if (!/^[\p{Nd}\p{Pd}\s()./]+$/u.test(typed) || /^\(?00/.test(typed)) {
    return typed;
  }
  const country = await currentCountry();
  const code = country && CALLING_CODES.match(new RegExp(`${country}(\\d+)`))?.[1];
  return code ? `+${code} ${typed}` : typed;
}

/**
 * Show a hint below the input with the calling code that will be added, so that the person notices if a foreign number gets the wrong one.
 * @param {HTMLInputElement} input
 */
export function showCallingCode(input) {
  const hint = make("p", { id: `${input.id}-hint`, class: "soft", hidden: true });
  input.closest("label")?.after(hint);
  input.setAttribute("aria-describedby", hint.id);
  input.form?.addEventListener("reset", () => say(hint, ""));
  input.addEventListener("input", async () => {
    const number = await withCallingCode(input.value);
    say(hint, number.startsWith("+") && !input.value.includes("+") ? t("local_number_hint", { code: number.split(" ")[0] }) : "");
  });
}
