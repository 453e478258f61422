"""Prove that a change touches only comments, docstrings and the text of SQL `COMMENT ON`.

python -m tests.same_code            compares the work tree with HEAD
python -m tests.same_code COMMIT     compares a commit with its parent
"""

import argparse
import ast
import re
import subprocess
import sys
from pathlib import Path

from pglast.parser import ParseError, scan

_DOLLAR_QUOTED = re.compile(r"(\$\w*\$)(.*)\1", re.DOTALL)


class _WithoutDocstrings(ast.NodeTransformer):
    def visit_Expr(self, node):
        is_text = isinstance(node.value, ast.Constant) and isinstance(node.value.value, str)
        return None if is_text else node

    def visit_Pass(self, node):
        # Ignore `pass`, because it replaces a removed docstring that was the whole body.
        return None


def python_tree(source):
    """Return the syntax tree as text, without docstrings."""
    return ast.dump(_WithoutDocstrings().visit(ast.parse(source)))


def sql_tokens(source):
    """Return the tokens of PostgreSQL's lexer. Equal tokens give equal syntax trees.

    The parser treats a function body as one string, so bodies are split into tokens here.
    """
    tokens = []
    in_comment_on = False
    for token in scan(source):
        text = source[token.start : token.end + 1]
        if token.name in ("SQL_COMMENT", "C_COMMENT"):
            continue
        if [*tokens[-1:], text] == ["comment", "on"]:
            in_comment_on = True
        elif text == ";":
            in_comment_on = False
        if in_comment_on and token.name == "SCONST":
            tokens.append("'text'")
        elif body := _DOLLAR_QUOTED.fullmatch(text):
            try:
                tokens += ["$$", *sql_tokens(body[2]), "$$"]
            except ParseError:  # The string is not SQL.
                tokens.append(text)
        else:
            tokens.append(text)
    return tokens


def is_same_code(name, before, after):
    """Return whether two versions of a file differ only in comments."""
    read = {".py": python_tree, ".sql": sql_tokens}.get(Path(name).suffix)
    return read is not None and read(before) == read(after)


def _git(*words):
    return subprocess.run(["git", *words], capture_output=True, text=True, check=False).stdout


def main():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawTextHelpFormatter
    )
    parser.add_argument("commit", nargs="?")
    commit = parser.parse_args().commit
    span = [f"{commit}^", commit] if commit else ["HEAD"]
    names = _git("diff", "--name-only", "--no-renames", *span).splitlines()
    if not names:
        sys.exit("No file differs, or the commit is unknown.")
    changed = []
    for name in names:
        if commit:
            after = _git("show", f"{commit}:{name}")
        else:
            after = Path(name).read_text() if Path(name).exists() else ""
        if not is_same_code(name, _git("show", f"{span[0]}:{name}"), after):
            changed.append(name)
    if changed:
        sys.exit("More than comments changed in:\n" + "\n".join(changed))
    print(f"Only comments changed, in {len(names)} files.")


if __name__ == "__main__":
    main()
