"""Two small shops, whose payments are safe only if LOCK is set."""

import os
import subprocess
import sys

from building import ROOT

PLUGIN = "-plocks_and_quorums.races.plugin"
DJANGO = {
    "mysite/settings.py": """
import os
SECRET_KEY, ROOT_URLCONF = "test", "shop.views"
APPS = "contenttypes", "auth", "sessions"
INSTALLED_APPS = [f"django.contrib.{name}" for name in APPS] + ["shop"]
MIDDLEWARE = [
    "django.contrib.sessions.middleware.SessionMiddleware",
    "django.contrib.auth.middleware.AuthenticationMiddleware",
]
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"
DATABASES = {"default": {
    "ENGINE": "django.db.backends.sqlite3", "NAME": "dev.sqlite",
    "OPTIONS": {"timeout": 5}, "ATOMIC_REQUESTS": True}}
""",
    "shop/__init__.py": "",
    "shop/models.py": """
from django.db import models
class Card(models.Model):
    balance = models.IntegerField()
""",
    "shop/migrations/__init__.py": "",
    "shop/migrations/0001_initial.py": """
from django.db import migrations, models
class Migration(migrations.Migration):
    operations = [migrations.CreateModel("Card", [
        ("id", models.BigAutoField(primary_key=True)),
        ("balance", models.IntegerField())])]
""",
    "shop/views.py": """
import os
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.urls import path
from .models import Card
@login_required
def spend(request, id, amount):
    request.get_host()
    cards = Card.objects.select_for_update() if os.environ["LOCK"] else Card.objects
    card = cards.get(id=id)
    card.balance -= amount
    card.save()
    return HttpResponse()
urlpatterns = [path("cards/<int:id>/spend/<int:amount>", spend)]
""",
}
SQLALCHEMY = {
    "shop.py": """
import os
from sqlalchemy import Column, Integer, create_engine
from sqlalchemy.orm import declarative_base, sessionmaker
engine = create_engine(os.environ.get("DATABASE_URL", "sqlite:///dev.sqlite"))
Session = sessionmaker(engine)
Base = declarative_base()
class Card(Base):
    __tablename__ = "cards"
    id = Column(Integer, primary_key=True)
    balance = Column(Integer)
def spend(id, amount):
    with Session.begin() as s:
        s.get(Card, id, with_for_update=bool(os.environ["LOCK"])).balance -= amount
""",
}


def run_pytest(folder, files, *arguments, **environment):
    for name, code in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(code)
    if not any("pytest_plugins" in code for code in files.values()):
        arguments = PLUGIN, *arguments
    # The course's own plugins, such as nbval, would only slow the start.
    environment |= {"PYTHONPATH": str(ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    return subprocess.run(
        [sys.executable, "-m", "pytest", *arguments],
        cwd=folder,
        env=os.environ | environment,
        capture_output=True,
        text=True,
        timeout=300,
    )
