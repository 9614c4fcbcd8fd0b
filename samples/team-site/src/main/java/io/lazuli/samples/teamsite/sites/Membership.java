package io.lazuli.samples.teamsite.sites;

import io.lazuli.samples.teamsite.people.Actor;
import io.lazuli.samples.teamsite.people.Person;

/** A person in a site, with the highest right that the person has there, also through groups. */
public record Membership(Site site, Person person, Right right) {

    public boolean mayEdit() {
        return right.includes(Right.EDIT);
    }

    public boolean owns() {
        return right.includes(Right.OWN);
    }

    public Actor actor() {
        return person.actor();
    }
}
