# build.py adds the navigation, which it reads from docs/contents.md.
site_name: Safe Route
use_directory_urls: false # Relative links then also work from a released address, such as how-to/upgrade.
extra_css: [pagefind/pagefind-ui.css, manual.css]
extra_javascript: [pagefind/pagefind-ui.js, { path: search.js, type: module }]
plugins:
  - search: { enabled: false } # It has no stemming, and finds nothing for "upgrading". Pagefind replaces it.
theme:
  custom_dir: theme
  font: false # The default fonts come from Google.
  logo: icon.svg
  favicon: icon.svg
  features: [navigation.tabs, navigation.sections, navigation.path, content.code.copy]
  palette:
    # The theme stores the choice of the first visit. Without this entry, it would stay light when a phone turns dark.
    - { media: "(prefers-color-scheme)", toggle: { icon: lucide/sun-moon, name: Light colours } }
    - { media: "(prefers-color-scheme: light)", scheme: default, toggle: { icon: lucide/moon, name: Dark colours } }
    - { media: "(prefers-color-scheme: dark)", scheme: slate, toggle: { icon: lucide/sun, name: Colours of the device } }
markdown_extensions:
  - attr_list
  - pymdownx.highlight
  - pymdownx.superfences
  - toc: { permalink: true }
