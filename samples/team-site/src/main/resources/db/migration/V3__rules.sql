create table rules (
    id bigint generated always as identity primary key,
    site_id bigint not null references sites on delete cascade,
    -- Null for the library.
    list_id bigint references lists on delete cascade,
    enabled boolean not null default true,
    -- Earlier changes do not start it.
    enabled_at timestamptz not null default now(),
    design jsonb not null,
    -- Signs its webhooks.
    secret text not null
);
create index on rules (site_id);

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
    -- A document's folder and name after the change.
    path text not null,
    happened_at timestamptz not null default now(),
    -- Set if the runs of this item could not be made.
    retry_at timestamptz
);
create index on item_events (item_id);

create table rule_runs (
    id bigint generated always as identity primary key,
    -- These two are random, since a restored database gives out the same numbers again.
    key uuid not null default gen_random_uuid(),
    workflow_id text not null unique default 'run-' || gen_random_uuid(),
    site_id bigint not null references sites on delete cascade,
    rule_id bigint references rules on delete set null,
    item_id bigint not null references items on delete cascade,
    design jsonb not null,
    event text not null,
    author_id text not null,
    author_name text not null,
    started_at timestamptz not null default now(),
    -- The item as the change has left it, or as it was at the end of the last approval.
    content jsonb not null,
    -- The index of the next action.
    position int not null default 0,
    verdict text not null default 'NONE',
    outcome text not null default 'RUNNING',
    -- Whether a deletion has stopped it, so that it goes on if its item is restored.
    orphaned boolean not null default false,
    notes text[] not null default '{}',
    -- Of the webhook that is being called.
    webhook_body text not null default '',
    webhook_problem text not null default '',
    -- When the clerk next looks after the workflow, and how often it has done so in vain.
    wake_at timestamptz default now(),
    wakes int not null default 0
);
create index on rule_runs (site_id, id);
create index on rule_runs (item_id);
create index on rule_runs (rule_id);
create index on rule_runs (site_id) where outcome = 'RUNNING';
create index on rule_runs (item_id) where orphaned and rule_id is not null;
create index on rule_runs (wake_at) where wake_at is not null;

create table approvals (
    id bigint generated always as identity primary key,
    run_id bigint not null references rule_runs on delete cascade,
    position int not null,
    approver_id text not null,
    -- The item when the approver was asked, and later as it was at the answer, with the values that its run has set.
    content jsonb not null,
    asked_at timestamptz not null,
    remind_at timestamptz not null,
    deadline timestamptz not null,
    verdict text not null default 'NONE',
    comment text not null default '',
    closed_at timestamptz,
    unique (run_id, position)
);
create index on approvals (approver_id) where verdict = 'NONE';
