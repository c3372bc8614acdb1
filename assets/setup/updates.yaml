# How the shipped content reaches stations that have an earlier edition of it (editions.json.gz).

# These sections describe one station's house, people and dates. They are never updated, nor copied to a second station.
own: [station, grids, estates, roads, plans, maps, photos, staff, duties, partners, notices, changes, seasons, sounds, origins]

# An update never sets these keys, because bookings, stock and figures depend on them or only the station knows them.
facts:
  any: [where, grid, room, photo, repeat, starts, ends, overnight, other_hours, capacity, slot_minutes, turn_minutes, kiosk_places]
  amenities: [places, percent, minutes]
  broadcasts: [live, replay, programme]
  calendar: [terms]
  emergency: [neighbours, stock, stock_days, police_text]
  escalation: [open]
  figures: [measure, of]
  gifts: [from, until, opens, closes]
  helps: [request]
  lendables: [count, group]
  queues: [letter]
  requests: [category]
  series: [category]
  supplies: [count, group, months]
  teams: [members, works]

# A station that starts as a copy of another gets none of these keys.
uncopied:
  amenities: [broken_until]
  broadcasts: [programme]
  emergency: [neighbours, stock, stock_days]
  queues: [repeat.also, repeat.except]
  rooms: [repeat.also, repeat.except]
  series: [repeat.also, repeat.except, other_hours]

# Its manager reviews the `facts`, each text that names a place, person or phone number of the other
# station, and the texts under these keys unless they are an example's.
local:
  any: [when, where, who, whom, cost, phone, line, bring, note, not_done]
  emergency: [shelters, phones]
  pages: [sections]

# These texts are places in one station, so she also reviews them if an example has the same words.
# Only the general advice of an errand that nobody has confirmed, such as "ask at our desk", is left out.
places:
  any: [where]
  amenities: [line]
  emergency: [shelters]

# Each of these texts states some facts. It is updated only where the station has the example's facts.
states:
  when: [repeat, starts, ends, other_hours]

# The manager must approve a change of these keys, and may keep the old value.
promises: [urgencies, when, cost, who, whom, not_done, follow_up_days, answer_hours, holidays]

# An object of one of these sections, or with one of these keys, is about safety and is shown first.
safety: [emergency, escalation, sensors, danger_to_life, warning]

# All objects of each of these sections make one update. A service is updated with the form or event that it leads to.
together: [vocabulary, categories, texts, figures, overviews, hardships, helps, occasions]

# An update removes these objects, unless the station's staff have changed them. It comes with the errands.
superseded: [pages/policies]

# A station reads the last reason whose edition it lacks. Editions are counted as in record_editions.py.
reasons:
  - {edition: 10, of: [pages/residence-registration, pages/proof-of-address, pages/resident-pension, pages/self-employed-cover, pages/pension-check, pages/old-age, pages/senior-card, pages/senior-college, pages/childbirth-register, pages/childcare-subsidy, pages/emergency-relief, pages/find-doctor, pages/outages, pages/scams, pages/feeling-low, pages/where-to-eat, pages/lost-and-found, pages/foreign-nationals], why: {zh: 这一页的英文改顺了。, en: The page has clearer English.}}
  - {edition: 10, of: [pages/facilities], why: {zh: 借东西、领物资可能要留手机号，所以标题不再写“不登记”。, en: "Loans and supplies may need a phone number, so the heading no longer says that there is no sign-up."}}
  - {edition: 10, of: [pages/sorting-waste], why: {zh: 这一页列进了服务，英文写上了桶的颜色和桶上的字。, en: "The page is now listed under Services, and its English gives each bin's colour and label."}}
  - {edition: 10, of: [menus/demo-resident, menus/demo-elder, menus/demo-family, menus/demo-rider], why: {zh: 首页有几个格子的字改短了，按钮更好认。, en: Some tiles of the home screen get shorter words and are easier to read.}}
  - {edition: 10, of: [requests], why: {zh: 留言和说情况的地方，现在能写 500 个字了。有些表单的英文也改顺了。, en: "A message or a description can now have 500 characters, and some forms have clearer English."}}
  - {edition: 10, of: [requests/property], why: {zh: 名字里写上了楼里漏水，说情况的地方也能写 500 个字了。, en: "The name now mentions leaks, and a description can have 500 characters."}}
  - {edition: 10, of: [amenities, gifts], why: {zh: 以前没问过您，就替您写了一句说明。新版不替您写；设施在哪里，请您自己填。, en: "A description was shown without asking you. The new version shows none, so please say where each facility is."}}
  - {edition: 10, of: [pages/id-card, pages/residence, pages/passport, pages/driving-licence, pages/death, pages/unemployment-benefit, pages/work-injury, pages/unpaid-wages, pages/marriage, pages/maternity, pages/low-income, pages/medical-relief, pages/hukou-move, pages/hukou-book, pages/e-bike-plate, pages/no-criminal-record, pages/notary, pages/resident-health-cover, pages/medical-claim, pages/vaccination, pages/insurance-record, pages/retirement, pages/survivors-benefit, pages/unemployed-register, pages/job-help, pages/health-certificate, pages/business-licence, pages/birth-registration, pages/kindergarten, pages/school-entry, pages/disability-card, pages/legal-aid, pages/public-housing, pages/property-registration, pages/new-lift], why: {zh: 按国家规定补上了条件、期限或材料，免得居民白跑一趟。, en: "The page now has a condition, deadline or document from the national rules, so that nobody goes in vain."}}
  - {edition: 10, of: [series/half-past-four, series/holiday-care], why: {zh: 报名时会问一句孩子有没有过敏，家长可以不填。, en: "A booking now asks whether the child has any allergies. Parents may leave it empty."}}
  - {edition: 9, of: [services, series, rooms, requests], why: {zh: 以前没问过您，就在费用里写了“免费”。新版不替您写；确实不收钱，可以保留原来的。, en: "The example's cost, mostly Free, was shown without asking you. The new version shows none, but you can keep it if it is right."}}
  - {edition: 9, of: [requests/property, pages/leak-at-home], why: {zh: 漏水、下水道堵了该找谁，表单和介绍页的说法一致了。, en: The form and the page now agree on who deals with a leak or a blocked drain.}}
  - {edition: 9, of: [pages/id-card], why: {zh: 居民常问的事，带什么、去哪里，一搜就知道。它代替“看政策”。这些是全国通用的说法，页面上会写明；请核对，或导入本站的清单。, en: "Residents can look up what to bring and where to go. This replaces Benefits. The errands are general information and say so, until you confirm them or load your own list."}}
  - {edition: 9, of: [requests/steward-call], why: {zh: 居民可以选是哪方面的事、要不要上门，一张表就够了。, en: "Residents can name a topic and ask for a visit, so one form is enough."}}
  - {edition: 9, of: [pages/outages, pages/odd-jobs, pages/estate-matters, pages/scams, pages/feeling-low], why: {zh: 居民常问这件事。有了这一页，一搜就知道该找谁。, en: Residents often ask about this. The page tells them who can help.}}
  - {edition: 9, of: [requests/praise], why: {zh: 表扬和建议谁都可以接，所以不再写“谁来办”。投诉工作人员的，不更新也只有负责人能看。, en: "Any member may take a compliment or a suggestion, so the form no longer says who handles it. Only managers read a complaint about staff, with or without this update."}}
  - {edition: 9, of: [requests/errand-shop], why: {zh: 居民买米买面，可以直接选几斤了。, en: Residents can choose how much rice or flour they want.}}
  - {edition: 8, of: [requests], why: {zh: 平常的事，居民在自己的手机上也能办了。服务器开通了手机页面、本站有海报，才会对外开放。, en: Residents can now send ordinary forms from their own phones. They open only if the hub has phone pages and the station has a poster.}}
  - {edition: 8, of: [requests/steward-call], why: {zh: 居民可以选哪个半天方便接电话，也能在自己的手机上填这张表。, en: "Residents can choose a half-day for the call, and send this form from their own phones."}}
  - {edition: 8, of: [requests/property], why: {zh: 居民可以报暖气不热了，名字里也写上了暖气。还能在自己的手机上填这张表。, en: "Residents can report cold radiators, as the new name says, and send this form from their own phones."}}
  - {edition: 8, of: [requests/road], why: {zh: 井盖松了、翘了也能直接点，还能在手机上填这张表。, en: "A loose manhole cover has an answer of its own, and the form can be sent from a phone."}}
  - {edition: 8, of: [requests/errand-shop], why: {zh: 居民可以约十天以内的日子，也能在自己的手机上填这张表。, en: "Residents can choose among ten days, and send this form from their own phones."}}
  - {edition: 8, of: [requests/rider-voice], why: {zh: 新版答应骑手不通知他的站点和平台，请告诉办事的同事。小票印上了工会热线，手机上也能填这张表。, en: "The form now promises not to tell the rider's depot or platform, so please tell your colleagues. The receipt gives the union's help line, and the form can be sent from a phone."}}
  - {edition: 4, of: [vocabulary], why: {zh: 居民换个说法，也搜得到。, en: The search understands more ways of saying things.}}
  - {edition: 4, of: [requests/home-repair], why: {zh: 以前答应的日子，居民可能还不在家。新版按居民选的半天算期限。, en: A visit could be promised for a day before the resident is at home. The deadline now follows the half-days that the resident chose.}}
  - {edition: 5, of: [requests/fire-risk, requests/flood, requests/jot, sensors], why: {zh: 新版写明了哪些情况危及生命、要马上发警报。, en: The new version says which cases are a danger to life and raise an alarm.}}
  - {edition: 4, of: [requests/key-keep, requests/child-mind], why: {zh: 这项服务有了自己的表单，不再和别的事共用一张。, en: This service now has a form of its own.}}
  - {edition: 6, of: [calendar/2027], why: {zh: 国务院公布了 2027 年的放假和调休。不更新，春节里还能约活动，办理时限也会算错。, en: "The official holidays of 2027 are out. Without them, activities can be booked during the Spring Festival and due times are wrong."}}
  - {edition: 6, of: [calendar/2028], why: {zh: 先填上 2028 年的法定假日。这是暂定的，调休要等国务院的通知。, en: These are the statutory holidays of 2028. They are provisional until the official notice is out.}}
  - {edition: 7, of: [requests/property, requests/street-light], why: {zh: 楼道灯坏了，容易报成路灯。新名字把两样分清了，也说明了只管公用的地方。, en: A stair light was easily reported as a street light. The new names tell them apart. Both forms are only for shared areas.}}
  - {edition: 7, of: [requests/come-by, requests/look-after, requests/legal], why: {zh: 有几项服务名字太像。新名字直接说办什么事。, en: Some services sounded alike. The new names say what each one does.}}
  - {edition: 7, of: [requests/rider-voice], why: {zh: 说工钱的事不再问路段，还写上了人社和工会的热线。, en: "A complaint about pay no longer asks for a street, and the form gives the labour and union help lines."}}
  - {edition: 7, of: [pages/residence], why: {zh: 外国人不办居住证。新版写明了他们要到派出所登记。, en: The permit is for Chinese citizens. The page now tells foreign nationals to register with the police.}}
  - {edition: 8, of: [limits], why: {zh: 一个号码只能同时约 3 场，平常用就不够。新版是 10 场。, en: Three open bookings for one phone number were too few for ordinary life. The new limit is ten.}}
  - {edition: 8, of: [series/half-past-four, series/holiday-care, series/opera-corner, series/dance-team, series/doctor-day, series/grid-council, series/clean-home, series/feast-show, series/neighbours-day, series/haircut-nails, series/live-friday, series/police-hour, series/new-year-prints, series/open-rehearsal], why: {zh: 居民在自己的手机上也能约了。更新不改名额；想给不用手机的老人留位子，请在活动里填上。, en: "Residents can now book on their own phones. The update changes no places, so keep some for the kiosk in the event's form if you wish."}}
  - {edition: 8, of: [series/canteen], why: {zh: 订了几顿饭，就约不了理发；不留电话的人一多，也订不上。新版里订餐不再受这两条限制，还能提前 14 天订，长假后的第一顿也订得上。, en: "A few lunches used up a resident's bookings, and a queue of diners without a phone was refused. Meals no longer run into these limits. They can also be ordered 14 days ahead, which reaches past a long holiday."}}
  - {edition: 7, of: [pages/find-doctor, pages/lost-and-found, pages/leak-at-home, pages/sorting-waste, pages/foreign-nationals, pages/help-lines], why: {zh: 居民常问这件事。有了这一页，一搜就知道该找谁。, en: Residents often ask about this. The page tells them who can help.}}
