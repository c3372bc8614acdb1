# 限额 Limits: numbers that the booking rules use, at every station.
#   open_per_contact   how many open bookings one phone number may have; all dates on a slip are one
#   per_kiosk_10_min   how many bookings without a phone number one terminal takes in ten minutes;
#                      those that staff help with do not count
limits:
  id: limits
  open_per_contact: 3
  per_kiosk_10_min: 6
