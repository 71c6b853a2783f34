# The manual as a static site: ./dev docs. Its pages load nothing from other hosts.
site_name: Meseta
docs_dir: ../../docs
site_dir: ../../build/site
strict: true
use_directory_urls: false
hooks: [hooks.py]
theme:
  name: material
  font: false
  palette: {primary: blue grey, accent: deep orange}
  features: [search.highlight]
markdown_extensions: [toc]
