from django.contrib.postgres.operations import CITextExtension, TrigramExtension
from django.db import migrations, models


class Migration(migrations.Migration):
    operations = [
        CITextExtension(),
        TrigramExtension(),
        # Only a superuser could create these two, if they were not on the cloud's list.
        migrations.RunSQL('create extension pg_stat_statements'),
        migrations.RunSQL('create extension earthdistance cascade'),
        migrations.CreateModel('Person', [
            ('id', models.BigAutoField(primary_key=True)),
            ('name', models.TextField()),
            ('tenant', models.TextField()),
        ]),
        migrations.RunSQL('alter table people_person enable row level security'),
        migrations.RunSQL(
            '''create policy own on people_person to "people.app" using (tenant = current_setting('app.tenant'))'''),
    ]
