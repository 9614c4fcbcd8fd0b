from django.db import models


class Person(models.Model):
    name = models.TextField()
    tenant = models.TextField()
