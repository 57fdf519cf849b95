# The manual as a site. build.py adds the pages, and makes the menu from the list in docs/README.md.
site_name: settled manual
use_directory_urls: false
strict: true
theme:
  name: material
  font: false # The theme would fetch its fonts from another host.
  features: [navigation.tabs, toc.integrate]
extra:
  generator: false
markdown_extensions:
  - tables
  - pymdownx.superfences
  - pymdownx.highlight
  - pymdownx.saneheaders
