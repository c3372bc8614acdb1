#!/bin/sh
# Runs in the virtual kiosk before NetworkManager, and builds a Wi-Fi access point for it. For that
# it moves one of two simulated radios, and the network card that leads to the test's switch, into a
# separate network namespace.
set -eux
tools=${0%/*}
export LD_LIBRARY_PATH="$tools/lib/x86_64-linux-gnu:$tools/usr/lib/x86_64-linux-gnu"
export PATH="$PATH:$tools/sbin:$tools/usr/sbin"

modprobe dummy_hcd num=2
modprobe -a uinput libcomposite virtio_net
modprobe mac80211_hwsim radios=2
mountpoint -q /sys/kernel/config || mount -t configfs none /sys/kernel/config
udevadm settle

ip netns add ap
iw phy phy1 set netns name ap
ip link set "$(ls /sys/bus/virtio/drivers/virtio_net/virtio*/net)" netns ap name uplink
ip -n ap link add air type bridge
ip -n ap link set uplink master air up
ip -n ap link set air up
systemd-run --no-block --setenv=LD_LIBRARY_PATH ip netns exec ap "$(command -v hostapd)" "$tools/hostapd.conf"
