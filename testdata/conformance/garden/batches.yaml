- title: Enough new Shoots for a batch
  change:
    Shoot/a1: {}
    Shoot/a2: {}
    Shoot/a3: {}
    Shoot/a4: {}
    Shoot/a5: {}
    Shoot/a6: {}
    Shoot/a7: {}
    Shoot/a8: {}
    Shoot/a9: {}
    Shoot/a10: {}
    Shoot/a11: {}
  apply: succeeds
  report: 'Server dry run: 11 accepted'

- title: A batch with one Shoot that only the server rejects
  change:
    Shoot/b1: {}
    Shoot/b2: {}
    Shoot/b3: {}
    Shoot/b4: {}
    Shoot/b5: {}
    Shoot/b6: {}
    Shoot/b7: {}
    Shoot/b8: {}
    Shoot/b9: {}
    Shoot/b10: {}
    Shoot/b11: {}
    Shoot/api: {spec.credentialsBindingName: missing}
  needsDryRun: true
  apply: fails
  report: '11 accepted, 1 rejected'
