package io.lazuli.cli.doctor;

import java.util.List;

/** The commands that examine a cloud. */
public final class DoctorCommands {

    public static final List<Class<?>> ALL = List.of(DoctorCommand.class, SupportBundleCommand.class);

    private DoctorCommands() {}
}
