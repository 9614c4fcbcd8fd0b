package io.lazuli.samples.teamsite.people;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.TextPart;
import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.base.Words;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.stereotype.Service;

/**
 * A copy of the cloud's users, for names, pickers and mentions. It may lag by {@link DirectoryCopy#INTERVAL}, so the rights of a
 * request never come from it. A user who has gone stays as inactive, because rows still name that person.
 */
@Service
public final class People {

    private static final int MAX_SUGGESTIONS = 20;
    private static final Pattern WITH_LOGIN = Pattern.compile(".*\\(([^()]+)\\)");
    private static final String OF_SITE = """
            select * from people p where active
            and exists (select from members m where m.site_id = ? and m.member_key = any (p.member_keys))""";

    private final Db db;

    public People(Db db) {
        this.db = db;
    }

    /** Writes only if something differs. */
    public void remember(Person person) {
        if (!active(person.id()).equals(Optional.of(person))) {
            db.sql("""
                    insert into people (id, login, name, sort_key, mail, groups, member_keys) values (?, ?, ?, ?, ?, ?, ?)
                    on conflict (id) do update set login = excluded.login, name = excluded.name, sort_key = excluded.sort_key,
                        mail = excluded.mail, groups = excluded.groups, member_keys = excluded.member_keys, active = true""",
                    person.id(), person.login(), person.name(), Words.fold(person.name()), person.mail(),
                    person.groups().toArray(String[]::new), person.memberKeys()).update();
        }
    }

    /** Makes the copy equal to all users that the cloud has enabled. */
    void replaceAll(List<Person> current) {
        Set<Person> known = Set.copyOf(db.sql("select * from people where active").query(People::read).list());
        current.stream().filter(person -> !known.contains(person)).forEach(this::remember);
        db.sql("update people set active = false where active and id not in (select unnest(?))",
                (Object) current.stream().map(Person::id).toArray(String[]::new)).update();
    }

    public Optional<Person> active(String id) {
        return db.sql("select * from people where id = ? and active", id).query(People::read).optional();
    }

    /** @param author as the storage names it, such as {@code user/ada}; may be empty */
    public Actor actorOf(String author) {
        return db.sql("select * from people where 'user/' || login = ? and active limit 1", author).query(People::read).optional()
                .map(Person::actor).orElse(Actor.ELSEWHERE);
    }

    /** Also those who have gone. */
    public Map<String, Person> byId(Collection<String> ids) {
        return ids.isEmpty() ? Map.of() : db.sql("select * from people where id = any (?)", (Object) ids.toArray(String[]::new))
                .query(People::read).list().stream().collect(Collectors.toMap(Person::id, person -> person));
    }

    /** All who may read the site, also through a group. */
    public List<Person> ofSite(long siteId) {
        return db.sql(OF_SITE + " order by sort_key", siteId).query(People::read).list();
    }

    public Optional<Person> ofSite(long siteId, String personId) {
        return db.sql(OF_SITE + " and id = ?", siteId, personId).query(People::read).optional();
    }

    public List<Person> suggest(long siteId, String typed) {
        String part = Typed.oneLine(typed);
        List<Object> parameters = new ArrayList<>(List.of(siteId, Words.fold(part)));
        String inName = new TextPart(part).sql("name", "sort_key", parameters);
        return db.sql(OF_SITE + " and (strpos(lower(login), ?) > 0 or " + inName + ") order by sort_key limit " + MAX_SUGGESTIONS,
                parameters.toArray()).query(People::read).list();
    }

    /** The people of a site whom a text can mean: by the login, else by the name or the mail address. */
    public List<Person> named(long siteId, String typed) {
        String text = Typed.oneLine(typed);
        List<Person> byLogin = db.sql(OF_SITE + " and lower(login) = lower(?)", siteId, loginIn(text)).query(People::read).list();
        return !byLogin.isEmpty() ? byLogin
                : db.sql(OF_SITE + " and (sort_key = ? or mail <> '' and lower(mail) = lower(?))", siteId, Words.fold(text), text)
                        .query(People::read).list();
    }

    /** Takes {@code ada} from {@code Ada Lovelace (ada)} and from {@code @ada}. */
    public static String loginIn(String typed) {
        Matcher suffix = WITH_LOGIN.matcher(typed);
        return suffix.matches() ? suffix.group(1) : typed.replaceFirst("^@", "");
    }

    private static Person read(ResultSet row, int number) throws SQLException {
        return new Person(row.getString("id"), row.getString("login"), row.getString("name"), row.getString("mail"),
                Db.texts(row, "groups"));
    }
}
