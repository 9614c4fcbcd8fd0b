create table rules (
    id bigint generated always as identity primary key,
    site_id bigint not null references sites on delete cascade,
    -- Null for the library.
    list_id bigint references lists on delete cascade,
    enabled boolean not null default true
);

create table item_events (
    id bigint generated always as identity primary key,
    site_id bigint not null references sites on delete cascade,
    -- 0 for the library.
    list_id bigint not null,
    item_id bigint not null references items on delete cascade,
    kind text not null,
    actor_id text not null,
    actor_name text not null,
    before jsonb not null,
    after jsonb not null,
    happened_at timestamptz not null default now()
);
create index on item_events (item_id);
