-- The catalog of the libraries. A path is too long for an index, so each column named *key has a digest of site and path.

create table folders (
    key uuid primary key,
    site_id bigint not null references sites on delete cascade,
    parent_key uuid not null,
    path text not null,
    sort_key text not null,
    -- Whether it has a blob of its own, which keeps it when it is empty.
    marked boolean not null default false
);
create index on folders (parent_key, sort_key, key);
create index on folders (site_id);

create table documents (
    id bigint primary key references items on delete cascade,
    site_id bigint not null references sites on delete cascade,
    path text not null,
    path_key uuid not null,
    folder_key uuid not null,
    sort_key text not null,
    picture boolean not null,
    etag text not null default '',
    size bigint not null default 0,
    md5 text not null default '',
    written_at timestamptz not null default now(),
    modified_at timestamptz not null default now(),
    changed_by text not null default '',
    -- Counts its contents.
    revision int not null default 0,
    deletions int not null default 0,
    deleted_at timestamptz,
    -- The folder that was deleted as a whole with this document in it.
    deleted_with text not null default '',
    -- When its text and thumbnail are to be made; null once that is over.
    read_at timestamptz,
    read_attempts int not null default 0,
    -- Why its text is not searchable, or only in part.
    text_note text not null default '',
    thumbnail boolean not null default false
);
create unique index on documents (path_key) where deleted_at is null;
create index on documents (path_key) where deleted_at is not null;
create index on documents (folder_key, sort_key, id) where deleted_at is null;
create index on documents (folder_key, modified_at, id) where deleted_at is null;
create index on documents (folder_key, size, id) where deleted_at is null;
create index on documents (site_id, id);
create index on documents (site_id, size, md5);
create index on documents (site_id, deleted_at, id) where deleted_at is not null;
create index on documents (read_at) where read_at is not null and deleted_at is null;

-- The versions of a moved document stay under its former paths.
create table former_paths (
    document_id bigint not null references documents on delete cascade,
    path text not null,
    -- Of the blob that was moved.
    etag text not null,
    left_at timestamptz not null default now()
);
create index on former_paths (document_id);
create index on former_paths (etag);

-- What the web role is about to write, and for whom. The blob has the token in its metadata.
create table intents (
    token uuid primary key,
    path_key uuid not null,
    deed text not null,
    actor_id text not null,
    actor_name text not null,
    document_id bigint not null,
    source_etag text not null,
    quiet boolean not null,
    done boolean not null default false,
    created_at timestamptz not null default now()
);

create table shares (
    id bigint generated always as identity primary key,
    site_id bigint not null references sites on delete cascade,
    token text not null unique,
    document_id bigint references documents on delete cascade,
    -- Those of the document when the link was made. So a link stays dead when its document comes back.
    deletions int not null,
    folder_key uuid references folders on delete cascade,
    maker_id text not null,
    maker_name text not null,
    expires_at timestamptz not null,
    -- Empty without a password.
    password_hash text not null,
    -- The cookie of those who have given the password.
    pass text not null,
    tries int not null default 0,
    tries_since timestamptz not null default now(),
    check ((document_id is null) <> (folder_key is null))
);
create index on shares (site_id);
create index on shares (document_id);
create index on shares (folder_key);
