"""The simulated people's replies. They are model-written, and some are no answer on purpose."""

YES = ("Yes", "yes!", "Yeah", "Yep, thanks", "Sí", "Oui merci", "Ja", "Sim", "हाँ")
HOME = (
    "Yeah I'm home", "Sorry, fell asleep, I'm home", "home safe :)", "Just got home, thanks!",
    "Ya estoy en casa", "Bin zu Hause", "Je suis bien rentrée", "Tô em casa", "घर पहुँच गई",
)  # fmt: skip
FINE = ("OK", "ok!", "I'm fine, thanks", "All good", "Estoy bien", "Alles gut", "Ça va")
UNDER_WAY = ("On my way", "Yes, almost home", "on my way home, 5 min", "Bin unterwegs", "Ya voy")
NO = ("No", "Not yet", "No, going to the shop", "Noch nicht", "Pas encore", "Todavía no")
EVASIVE = (
    "Home?", "I'm not home", "no, home", "I'll be home soon", "Home in 5 min", "yes if he leaves",
    "ok but he is still behind me", "Home is locked", "No estoy en casa", "Yes soon", "Thanks",
)  # fmt: skip
HELPING = ("ok!", "On my way", "OK, calling her", "I'll go right now", "Ya voy", "J'arrive")
SAFE = ("She is safe", "she's home, thanks!", "Yes, she's fine", "Está a salvo")
CANNOT = ("Sorry I can't go", "I can't, I'm in Leeds", "No puedo", "Ich kann leider nicht")
FREE = (
    "She just rang me screaming", "Flat tyre, I won't get there", "Her bag is here on the bench",
    "The barman saw her leave with a man", "Stuck in traffic", "Su teléfono está apagado",
)  # fmt: skip
DOUBTFUL = (
    "Is she safe?", "She is safe?", "I hope she is safe", "OK?", "ok but I am in Spain", "Thanks",
    "She will be home soon", "Yes, who is this", "no she is safe", "She is safe if he left",
)  # fmt: skip
NAMED = {
    "en": ("HOME", "SAFE", "NOT SAFE", "ON MY WAY", "NO"),
    "de": ("ZUHAUSE", "IN SICHERHEIT", "NICHT GEFUNDEN", "ICH HELFE", "NEIN"),
    "es": ("CASA", "A SALVO", "NO APARECE", "VOY", "NO"),
    "fr": ("MAISON", "EN SÉCURITÉ", "INTROUVABLE", "JE VIENS", "NON"),
    "pt": ("CASA", "A SALVO", "NÃO ACHEI", "VOU", "NÃO"),
    "hi": ("HOME", "SAFE", "NOT SAFE", "COMING", "NO"),
}
"""The replies that our messages name, by language."""
