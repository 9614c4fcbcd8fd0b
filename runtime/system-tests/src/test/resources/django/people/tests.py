from django.db import connection
from django.test import TestCase

from people.models import Person


def value_of(expression):
    with connection.cursor() as cursor:
        cursor.execute('select ' + expression)
        return cursor.fetchone()[0]


class ScratchDatabaseTest(TestCase):
    def test_it_is_not_the_database_of_production(self):
        self.assertEqual('test_people', value_of('current_database()'))

    def test_case_is_ignored_beyond_ascii(self):
        Person.objects.create(name='Frau MÜLLER')
        self.assertTrue(Person.objects.filter(name__icontains='müller').exists())
        self.assertTrue(value_of("'MÜLLER' ilike '%müller%'"))
        self.assertTrue(value_of("'MÜLLER'::citext = 'müller'"))

    def test_trigrams_have_all_letters(self):
        Person.objects.create(name='Иванова')
        self.assertTrue(Person.objects.filter(name__trigram_similar='иванов').exists())

    def test_an_extension_of_the_list_works(self):
        self.assertAlmostEqual(111_000, value_of('earth_distance(ll_to_earth(0, 0), ll_to_earth(0, 1))'), delta=1000)
