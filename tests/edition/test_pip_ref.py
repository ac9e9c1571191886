"""A branch's or tag's name reaches pip, and does nothing on the way."""

import subprocess
from urllib.parse import unquote

import pytest
from IPython.utils.text import DollarFormatter

from locks_and_quorums.edition.sphinx_extension import pip_ref

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("name", ["main", "v1.0+uni", "été", "fall/2027", "a=1,(b)"])
def test_an_ordinary_name_needs_no_decoding(name):
    assert pip_ref(name) == name


@pytest.mark.parametrize(
    "name", ["v{1+1}", "$HOME", "$(pwd)", "`pwd`", 'a"b', "a;b", "a#b", "a@b", "a%2B"]
)
def test_neither_ipython_nor_the_shell_nor_a_url_acts_on_a_name(name):
    line = DollarFormatter().format(f'printf %s "{pip_ref(name)}"')
    received = subprocess.check_output(line, shell=True, text=True)

    assert unquote(received) == name
    assert not set(received) & set(";#@")
