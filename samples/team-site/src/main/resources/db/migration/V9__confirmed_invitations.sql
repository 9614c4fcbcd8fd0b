-- An invitation is stored before its inviter confirms it on the cloud's page. Earlier versions took each for sent.
alter table invitations add column confirmed boolean not null default true;
