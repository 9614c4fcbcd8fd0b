package io.lazuli.database.plan;

/** What a supervisor keeps in the journal. The names of the records and of their components are the stored form. */
public sealed interface Stored permits Event, DatabaseState {}
