"""Lets MkDocs read the manual as GitHub does, so that the pages need nothing of their own for the site."""

import posixpath
import re
from pathlib import Path
from typing import Any

LINK = re.compile(r"\[([^][]*)\]\((?!\w+:)([^)#\s]+)(?:#[^)\s]*)?\)")
REFERENCE = "reference/README.md"


def anchor(heading: str, separator: str) -> str:
    return re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", separator)


def menu(docs: Path, index: str) -> list[Any]:
    """Each item of the list in an index is a section with the pages that it links to."""
    sections: list[Any] = [{"Overview": index}]
    for title, item in re.findall(r"(?m)^- \*\*(.+?):\*\*(.*(?:\n  .*)*)", (docs / index).read_text(encoding="utf-8")):
        pages = {posixpath.join(posixpath.dirname(index), path): text for text, path in LINK.findall(item)}
        own = [{text[0].upper() + text[1:] if text.islower() else text: path} for path, text in pages.items() if ".." not in path]
        sections.append({title: menu(docs, REFERENCE) if REFERENCE in pages else own})
    return sections


def on_config(config: Any) -> None:
    config["nav"] = menu(Path(config["docs_dir"]), "README.md")
    config["mdx_configs"]["toc"] = {"slugify": anchor, "permalink": True}


def on_page_markdown(markdown: str, page: Any, config: Any, **_: Any) -> str:
    docs = Path(config["docs_dir"]).resolve()

    def within_site(link: re.Match[str]) -> str:
        """The site has no sources and no lists of folders, so such a link becomes a path. A broken link stays, and fails the build."""
        target = (Path(page.file.abs_src_path).parent / link[2]).resolve()
        if not target.exists() or (target.is_file() and target.is_relative_to(docs)):
            return link[0]
        path = str(target.relative_to(docs.parent))
        return link[1] if path in link[1] else f"{link[1]} (`{path}`)"

    def unescaped(row: re.Match[str]) -> str:
        """GitHub needs a backslash before a bar in a table, also in code. MkDocs would show it there."""
        return re.sub(r"`[^`]*`", lambda code: code[0].replace("\\|", "|"), row[0])

    return re.sub(r"(?m)^\|.*$", unescaped, LINK.sub(within_site, markdown))
