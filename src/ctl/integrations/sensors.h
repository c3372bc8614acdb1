/* The command yizhanctl sensors. */
#ifndef CTL_INTEGRATIONS_SENSORS_H
#define CTL_INTEGRATIONS_SENSORS_H

int ctl_sensors(int argc, char **argv);

#endif
