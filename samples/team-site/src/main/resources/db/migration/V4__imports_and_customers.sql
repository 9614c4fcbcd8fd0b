-- Files between their upload and their import. Any instance may get the next request, so they are here.
create table uploads (
    id bigint generated always as identity primary key,
    site_id bigint not null references sites on delete cascade,
    person_id text not null,
    -- Null for a list that is still to be made.
    list_id bigint references lists on delete cascade,
    file_name text not null,
    -- After the import, the rows that were left out.
    content bytea not null,
    -- Empty before the import.
    report text not null default '',
    left_out int not null default 0,
    created_at timestamptz not null default now()
);
