namespace: shop
jobs:
  - name: report
    schedule: "0 3 * * *"
    command: psql -h $DB_HOST -p $DB_PORT -U shop postgres -Atc "select count(*) || ' orders' from orders"
    uses: [db]
    secrets: {PGPASSWORD: password.txt}
