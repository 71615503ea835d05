# Whom advisories go to, and their language: en or zh.
contact: CONTACT
language: LANGUAGE
# After so many days without a receipt, what is known of the site is uncertain.
receiptDays: 90
# The day on which its support ends, such as 2028-06-30.
supportUntil: ""
