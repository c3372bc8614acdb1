# 限额 Booking limits, shared by all stations.
#   open_per_contact   open bookings allowed per phone number; all dates on one slip count as one,
#                      and so do all meals of one canteen; staff can book beyond it
#   per_kiosk_10_min   bookings without a phone number that one kiosk accepts in ten minutes;
#                      meals and bookings made with help from staff do not count
limits:
  id: limits
  open_per_contact: 10
  per_kiosk_10_min: 6
