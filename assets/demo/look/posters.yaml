# The demo's logo and posters. The pictures are made from the drawings in assets/pictures.
# A poster hides the idle screen's scene, so each hangs for three days. The demo moves those days to the current month.
look: {id: demo-look, photo: logo, colour: green}
photos:
  - {id: logo, name: {zh: 梧桐树下的小房子, en: A house under a tree}, picture: logo.png}
  - {id: poster-fair, name: {zh: 医养大集的海报, en: Poster of the health fair}, picture: poster-fair.png}
  - {id: poster-haircut, name: {zh: 站内理发的海报, en: Poster about haircuts}, picture: poster-haircut.png}
notices:
  - id: poster-fair
    kind: news
    title: {zh: 每月 25 日医养大集, en: Health fair on the 25th}
    photo: poster-fair
    series: fair-25
    from: 2026-01-23
    until: 2026-01-25
  - id: poster-haircut
    kind: news
    title: {zh: 每月 10 日老人免费理发, en: Seniors' haircuts on the 10th}
    photo: poster-haircut
    series: haircut-day
    from: 2026-01-08
    until: 2026-01-10
