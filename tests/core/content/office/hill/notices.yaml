notices:
  - id: hill-water
    kind: news
    title: {zh: 【通知】周六停水, en: No water on Saturday}
    body:
      zh: |
        时间：上午 9 点。
        　　请提前存水，en：是英文的意思。
      en: Please store some.
    from: 2026-12-05
    until: 2027-01-31
