/* The fields that tests send to the wizard's first two steps. */
#ifndef HUB_WEB_WIZARD_H
#define HUB_WEB_WIZARD_H

#define WIZARD_FORM "/counter/setup/"
/* All fields of the wizard's first step except f.name. */
#define WIZARD_STATION "f.kind=centre&f.area=East&f.address=1+Main+Road&f.phone=010-61234567"
#define WIZARD_DAY(day) "f." day ".open=8:00-18:00&f." day ".staffed=8:30-17:30&"
#define WIZARD_WEEK                                                                                \
    WIZARD_DAY("mon") WIZARD_DAY("tue") WIZARD_DAY("wed") WIZARD_DAY("thu") WIZARD_DAY("fri")
#define WIZARD_HOURS WIZARD_WEEK "f.night=yes&f.night_phone=13912345678"

#endif
