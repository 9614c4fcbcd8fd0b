"""A Django project that knows only the variables of its deployment. libpq reads the address and the login by itself."""
import os

from django.conf import settings
from django.core.management import execute_from_command_line

settings.configure(
    SECRET_KEY='unused',
    INSTALLED_APPS=['django.contrib.postgres', 'people'],
    DEFAULT_AUTO_FIELD='django.db.models.BigAutoField',
    DATABASES={'default': {'ENGINE': 'django.db.backends.postgresql', 'NAME': os.environ['PGDATABASE']}},
)
execute_from_command_line()
