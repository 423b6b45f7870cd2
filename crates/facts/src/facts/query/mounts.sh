# Prints the mounts of Ceph volumes, the answer of each to statfs, and the clients that wait for an OSD. `$fuse` is fuse_requests.py.
# It runs in a CSI node plugin, which may have only a shell and coreutils. See inspect/script.rs for `reap` and `require`.
# shellcheck shell=sh
require sleep sort stat tail uniq
exec 2>/dev/null
export LC_ALL=C

open_requests() {
    reap
    tail -v -n +1 ./*/osdc | while read -r request osd rest; do
        case "$request $osd $rest" in
            "==> "*) client=${osd%/osdc} ;;
            [0-9]*" osd"*" "[0-9]*read* | [0-9]*" osd"*" "[0-9]*write*) echo "$client $osd $request" ;;
        esac
    done | sort -u
}

# The requests that stay open for three seconds. It returns as soon as there is none.
stuck_requests() {
    reap
    cd /sys/kernel/debug/ceph || return
    stuck=$(open_requests)
    for pause in .02 .08 .4 1 1.5; do
        [ "$stuck" ] || return
        sleep $pause
        open=$(open_requests)
        stuck=$(reap; printf '%s\n' "$stuck" "$open" | sort | uniq -d)
    done
    [ "$stuck" ] && echo "$stuck" | while read -r client osd _; do
        [ -e "$client/mdsc" ] && client=cephfs
        echo "stuck ${client##*.} $osd"
    done | sort -u
}

# A stat that hangs cannot always be killed. Waiting for that of an earlier run keeps them to one for each mount.
statfs() {
    for pid in $earlier; do
        line=
        read -r line <"/proc/$pid/cmdline"
        case $line in
            *"$directory") timeout 3 tail --pid="$pid" -s .1 -f /dev/null || return ;;
        esac
    done
    timeout -k .5 3 stat -f -c "%S %b %a $inodes" "$directory" 2>&1
}

# Reads one line, as a stat that survives never closes the pipe. A hung mount has no answer.
print_answer() {
    read -r line
    case $line in
        [0-9]* | *stat:*) echo "stat $id $line" ;;
        "exit 124" | "exit 137" | Killed) ;;
        *) echo unread ;;
    esac
}

stuck_requests &
set -- /run/ceph/*-client.*.asok
# shellcheck disable=SC2154
[ -S "$1" ] && exec python3 -I -S -c "$fuse" "$@" &
earlier=
for process in /proc/[0-9]*; do
    read -r name <"$process/comm" && [ "$name" = stat ] && earlier="$earlier ${process##*/}"
done
while read -r device directory type options _; do
    case $directory in
        */volumes/kubernetes.io~csi/*/mount) ;;
        *) continue ;;
    esac
    case $type$device in
        # CephFS has no limit on inodes.
        ceph* | fuse.ceph-fuse*) inodes="0 0" ;;
        */dev/rbd* | */dev/nbd* | */luks-rbd*) inodes="%c %d" ;;
        *) continue ;;
    esac
    volume=${directory%/mount}
    pod=${volume%/volumes/*}
    id="${pod##*/} ${volume##*/}"
    case ,$options, in
        *,emergency_ro,* | *,shutdown,*) mode=failed ;;
        *) mode=${options%%,*} ;;
    esac
    client=-
    [ "$type" = ceph ] && client=cephfs
    [ "$type" = fuse.ceph-fuse ] && client=${volume##*/}
    file=/sys/bus/rbd/devices/${device#/dev/rbd}/client_id
    [ -e "$file" ] && read -r client <"$file"
    echo "mount $id $mode $client"
    { reap; statfs; echo "exit $?"; } | print_answer &
done </proc/mounts || echo unread
wait
echo end
