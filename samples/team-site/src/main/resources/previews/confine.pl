# confine.pl MEMORY_BYTES FILE_BYTES CPU_SECONDS READABLE_PATH... -- PROGRAM ARGUMENT...
#
# Confines its own process, and then becomes the program. That can write only below the current directory, and has no network, no
# children and no hold on other processes. It needs no privilege and no namespace, so it works within a role's sandbox and without.
# It is Perl because that starts far faster than a JVM, and every Debian has it.
use strict;
use warnings;
use Config;
use Errno qw(ENOSYS EPERM);

# Confinement.java knows this status.
sub refuse { print STDERR "cannot confine: $_[0]\n"; exit 125 }
sub check { my ($what, $result) = @_; $result >= 0 or refuse("$what: $!"); $result }

my ($machine) = $Config{archname} =~ /^(x86_64|aarch64)-linux/ or refuse("unknown system $Config{archname}");

# Each system call is written as NAME:NUMBER_ON_X86_64:NUMBER_ON_AARCH64.
sub numbers { map { my @call = (split /:/)[0, $machine eq 'x86_64' ? 1 : 2]; $call[1] eq '-' ? () : @call } @_ }

# These reach only the process itself, or what Landlock allows. They can tell the size and time of any file.
my %allowed = numbers(qw(
    read:0:63 write:1:64 readv:19:65 writev:20:66 pread64:17:67 pwrite64:18:68 lseek:8:62 close:3:57 dup:32:23 dup2:33:-
    dup3:292:24 pipe:22:- pipe2:293:59 eventfd2:290:19 poll:7:- ppoll:271:73 select:23:- pselect6:270:72 fsync:74:82
    fdatasync:75:83 ftruncate:77:46 fadvise64:221:223 sendfile:40:71 stat:4:- lstat:6:- fstat:5:80 newfstatat:262:79
    statx:332:291 statfs:137:43 fstatfs:138:44 access:21:- faccessat:269:48 faccessat2:439:439 readlink:89:- readlinkat:267:78
    getdents64:217:61 getcwd:79:17 chdir:80:49 umask:95:166 mkdir:83:- mkdirat:258:34 rmdir:84:- unlink:87:- unlinkat:263:35
    rename:82:- renameat:264:38 renameat2:316:276 link:86:- linkat:265:37 brk:12:214 mmap:9:222 mremap:25:216 munmap:11:215
    mprotect:10:226 madvise:28:233 futex:202:98 set_robust_list:273:99 set_tid_address:218:96 rseq:334:293 arch_prctl:158:-
    sched_yield:24:124 sched_getaffinity:204:123 rt_sigaction:13:134 rt_sigprocmask:14:135 rt_sigreturn:15:139
    sigaltstack:131:132 restart_syscall:219:128 nanosleep:35:101 clock_nanosleep:230:115 clock_gettime:228:113
    clock_getres:229:114 gettimeofday:96:169 time:201:- getpid:39:172 getppid:110:173 gettid:186:178 getuid:102:174
    geteuid:107:175 getgid:104:176 getegid:108:177 getresuid:118:148 getresgid:120:150 getrlimit:97:163 getrusage:98:165
    getrandom:318:278 uname:63:160 sysinfo:99:179 execve:59:221 exit:60:93 exit_group:231:94));
# These succeed and do nothing. LibreOffice insists on listening for a second instance, and Landlock guards no file's attributes.
my %feigned = numbers(qw(
    bind:49:200 listen:50:201 chmod:90:- fchmod:91:52 fchmodat:268:53 chown:92:- fchown:93:55 fchownat:260:54 utimensat:280:88));
my %call = numbers(qw(
    open:2:- openat:257:56 clone:56:220 socket:41:198 socketpair:53:199 fcntl:72:25 prlimit64:302:261 prctl:157:167
    capset:126:91 landlock_create_ruleset:444:444 landlock_add_rule:445:445 landlock_restrict_self:446:446));

sub limit_resources {
    my ($memory_bytes, $file_bytes, $cpu_seconds) = @_;
    my ($CPU, $FSIZE, $CORE, $NOFILE, $AS) = (0, 1, 4, 7, 9);
    for ([$CPU, $cpu_seconds], [$FSIZE, $file_bytes], [$CORE, 0], [$NOFILE, 1024], [$AS, $memory_bytes]) {
        my ($resource, $most) = @$_;
        check("limit $resource", syscall($call{prlimit64}, 0, $resource, my $limits = pack('QQ', $most, $most), 0));
    }
    # A machine that runs out of memory ends this process first.
    if (open my $score, '>', '/proc/self/oom_score_adj') { print $score 1000 }
}

sub drop_privileges {
    my ($SET_PDEATHSIG, $SIGKILL, $SET_NO_NEW_PRIVS, $CAPABILITY_VERSION) = (1, 9, 38, 0x20080522);
    check('no new privileges', syscall($call{prctl}, $SET_NO_NEW_PRIVS, 1, 0, 0, 0));
    check('capabilities', syscall($call{capset}, my $header = pack('LL', $CAPABILITY_VERSION, 0), my $none = pack('x24')));
    check('end with the parent', syscall($call{prctl}, $SET_PDEATHSIG, $SIGKILL, 0, 0, 0));
}

# Uses only the first version of Landlock, so all kernels act alike. The filter of calls refuses what later versions guard.
sub restrict_files {
    my ($EXECUTE, $WRITE, $READ, $LIST, $REMOVE_DIR, $REMOVE_FILE, $MAKE_DIR, $MAKE_FILE) = map { 1 << $_ } 0 .. 5, 7, 8;
    my ($ALL_RIGHTS, $PATH_BENEATH) = ((1 << 13) - 1, 1);
    my %rights = (
        (map { $_ => $EXECUTE | $READ | (-d $_ ? $LIST : 0) } grep { -r } @_),
        '/dev/null' => $READ | $WRITE,
        '.' => $READ | $WRITE | $LIST | $REMOVE_DIR | $REMOVE_FILE | $MAKE_DIR | $MAKE_FILE);
    my $rules = check('Landlock', syscall($call{landlock_create_ruleset}, my $handled = pack('Q', $ALL_RIGHTS), 8, 0));
    for my $path (keys %rights) {
        open my $file, '<', $path or refuse("$path: $!");
        my $rule = pack('Ql', $rights{$path}, fileno $file);
        check("Landlock for $path", syscall($call{landlock_add_rule}, $rules, $PATH_BENEATH, $rule, 0));
    }
    check('Landlock', syscall($call{landlock_restrict_self}, $rules, 0));
}

# The instructions of a seccomp filter. An argument is its lower 32 bits.
sub instruction { pack 'SCCL', @_ }
sub load { instruction(0x20, 0, 0, $_[0]) }
sub argument { my ($index, $mask) = @_; load(16 + 8 * $index), instruction(0x54, 0, 0, $mask // 0xffffffff) }
sub if_equal { my ($value, @then) = @_; instruction(0x15, 0, scalar @then, $value), @then }
sub unless_equal { my ($value, @then) = @_; instruction(0x15, scalar @then, 0, $value), @then }
sub allow { instruction(0x06, 0, 0, 0x7fff0000) }
sub answer { instruction(0x06, 0, 0, 0x00050000 | $_[0]) }
sub allow_only { map({ if_equal($_, allow()) } @_), answer(EPERM) }

sub restrict_calls {
    my ($O_WRONLY, $O_RDWR, $O_ACCMODE, $O_TRUNC, $CLONE_THREAD) = (1, 2, 3, 0x200, 0x10000);
    my ($AF_UNIX, $SOCK_STREAM, $SOCK_TYPE, $F_SETLKW, $F_DUPFD_CLOEXEC) = (1, 1, 0xf, 7, 1030);
    # Linux also truncates a file that is opened for reading.
    my @open_modes = allow_only(0, $O_WRONLY, $O_RDWR, $O_WRONLY | $O_TRUNC, $O_RDWR | $O_TRUNC);
    # Such a socket leads nowhere, since there is no connect.
    my @idle_socket = (argument(0), unless_equal($AF_UNIX, answer(EPERM)), argument(1, $SOCK_TYPE), allow_only($SOCK_STREAM));
    my %checked = (
        open => [argument(1, $O_ACCMODE | $O_TRUNC), @open_modes],
        openat => [argument(2, $O_ACCMODE | $O_TRUNC), @open_modes],
        socket => \@idle_socket,
        socketpair => \@idle_socket,
        clone => [argument(0, $CLONE_THREAD), allow_only($CLONE_THREAD)],
        # Further commands send signals.
        fcntl => [argument(1), allow_only(0 .. $F_SETLKW, $F_DUPFD_CLOEXEC)],
        prlimit64 => [argument(0), allow_only(0)]);
    my ($NUMBER_OFFSET, $ARCH_OFFSET, $SET_SECCOMP, $MODE_FILTER) = (0, 4, 22, 2);
    my @filter = (
        load($ARCH_OFFSET), unless_equal($machine eq 'x86_64' ? 0xc000003e : 0xc00000b7, answer(ENOSYS)),
        load($NUMBER_OFFSET),
        map({ if_equal($_, allow()) } values %allowed),
        map({ if_equal($_, answer(0)) } values %feigned),
        map({ if_equal($call{$_}, @{$checked{$_}}) } grep { exists $call{$_} } keys %checked),
        # With this answer a C library falls back from a new call to an older one.
        answer(ENOSYS));
    my $code = join '', @filter;
    check('seccomp', syscall($call{prctl}, $SET_SECCOMP, $MODE_FILTER, my $program = pack('Sx6P', scalar @filter, $code), 0, 0));
}

my @limits = splice @ARGV, 0, 3;
my @readable;
while (@ARGV and (my $path = shift) ne '--') { push @readable, $path }
limit_resources(@limits);
drop_privileges();
restrict_files(@readable);
restrict_calls();
exec { $ARGV[0] } @ARGV or refuse("$ARGV[0]: $!");
