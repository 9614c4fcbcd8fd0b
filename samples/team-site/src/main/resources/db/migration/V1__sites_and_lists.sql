-- Each column named sort_key, folded or *words is made by the class Words, since the database's collation is C.

create table people (
    id text primary key,
    login text not null,
    name text not null,
    sort_key text not null,
    mail text not null,
    groups text[] not null,
    member_keys text[] not null,
    active boolean not null default true
);

-- No address is used twice. So no old link, synced folder or restored database leads into a later site.
create table slugs (slug text primary key);

create table sites (
    id bigint generated always as identity primary key,
    slug text not null unique,
    name text not null,
    sort_key text not null,
    start_page text not null default '',
    start_page_version bigint not null default 0,
    words tsvector not null default '',
    deleted boolean not null default false,
    -- The container's grants are those of the members when these two are equal.
    members_version bigint not null default 0,
    granted_version bigint not null default 0,
    grant_problem text not null default '',
    check_at timestamptz not null default '-infinity'
);

create table members (
    site_id bigint not null references sites on delete cascade,
    -- user:ID or group:NAME
    member_key text not null,
    principal text not null,
    -- Empty for a group of an outside provider.
    directory_id text not null,
    access text not null check (access in ('READ', 'EDIT', 'OWN')),
    primary key (site_id, member_key)
);
create index on members (member_key);

create function count_change_of_members() returns trigger language plpgsql as $$
begin
    update public.sites set members_version = members_version + 1, check_at = '-infinity'
    where id = coalesce(new.site_id, old.site_id);
    return null;
end $$;
create trigger counted after insert or update or delete on members for each row execute function count_change_of_members();

create table activity (
    id bigint generated always as identity primary key,
    site_id bigint not null references sites on delete cascade,
    actor_name text not null,
    verb text not null,
    subject text not null,
    url text not null,
    happened_at timestamptz not null default now()
);
create index on activity (site_id, id);

-- The forms that were carried out, by their Idempotency-Key.
create table posts (
    person_id text not null,
    key text not null,
    location text not null default '',
    created_at timestamptz not null default now(),
    primary key (person_id, key)
);

create table notifications (
    id bigint generated always as identity primary key,
    site_id bigint not null references sites on delete cascade,
    person_id text not null,
    cause text not null,
    text text not null,
    url text not null,
    unread boolean not null default true,
    created_at timestamptz not null default now(),
    -- When its mail is due; null once that is sent.
    mail_at timestamptz default now(),
    mail_attempts int not null default 0,
    unique (cause, person_id)
);
create index on notifications (person_id, unread, id);
create index on notifications (created_at) where mail_at is not null;

create sequence item_ids;
create table items (
    id bigint primary key default nextval('item_ids'),
    site_id bigint not null references sites on delete cascade,
    kind text not null check (kind in ('ROW', 'DOCUMENT')),
    deleted boolean not null default false,
    changed_at timestamptz not null default now(),
    title text not null,
    folded_title text not null,
    sort_key text not null,
    place text not null,
    title_words tsvector not null,
    text_words tsvector not null,
    comment_words tsvector not null default '',
    excerpt text not null,
    comment_excerpt text not null default ''
) with (toast_tuple_target = 1024);
create index on items (site_id, kind, sort_key);
create index items_words on items using gin ((title_words || text_words || comment_words));

create table comments (
    id bigint generated always as identity primary key,
    item_id bigint not null references items on delete cascade,
    kind text not null,
    author_id text not null,
    author_name text not null,
    text text not null,
    written_at timestamptz not null default now()
);
create index on comments (item_id, id);

create table lists (
    id bigint generated always as identity primary key,
    site_id bigint not null references sites on delete cascade,
    name text not null,
    purpose text not null,
    -- Without those in the bin.
    row_count bigint not null default 0
);
create index on lists (site_id);
create unique index on lists (site_id, purpose) where purpose <> '';

create table list_columns (
    id bigint generated always as identity primary key,
    list_id bigint not null references lists on delete cascade,
    position int not null,
    name text not null,
    type text not null,
    required boolean not null,
    choices text[] not null,
    currency text not null,
    target_list_id bigint references lists on delete set null,
    purpose text not null,
    removed boolean not null default false
);
create index on list_columns (list_id);

create table list_views (
    id bigint generated always as identity primary key,
    list_id bigint not null references lists on delete cascade,
    name text not null,
    query text not null,
    unique (list_id, name)
);

create table list_rows (
    id bigint primary key references items on delete cascade,
    list_id bigint not null references lists on delete cascade,
    deleted boolean not null default false,
    -- A text for each column's id; ColumnType tells their forms.
    cells jsonb not null,
    folded jsonb not null
);
create index on list_rows (list_id, deleted, id);
-- Finds the rows that refer to a row.
create index list_rows_cells on list_rows using gin (cells jsonb_path_ops);

-- The rows of these lists have outdated words for the search, from after this id on.
create table stale_lists (
    id bigint generated always as identity primary key,
    list_id bigint not null references lists on delete cascade,
    after_id bigint not null default 0
);

create table row_changes (
    id bigint generated always as identity primary key,
    row_id bigint not null references list_rows on delete cascade,
    deed text not null,
    actor_name text not null,
    before jsonb not null,
    after jsonb not null,
    changed_at timestamptz not null default now()
);
create index on row_changes (row_id, id);
