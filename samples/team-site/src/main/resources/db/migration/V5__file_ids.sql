-- The storage gives each file an id that lasts through overwrites. It is empty until the catalog has looked at the blob again.
alter table documents add column file_id text not null default '';

-- A document also leaves a file when a program saves it by rename. Such a row has no etag, since that content is a version.
alter table former_paths add column file_id text not null default '';
create index on former_paths (file_id);

create index on intents (path_key);
-- Nothing finds a document by its content.
drop index documents_site_id_size_md5_idx;
