diagnoses:
  - id: mesh-lost
    remedy: [{do: Look., command: ls, recipe: look-at}]
recipes:
  - {id: look-at, steps: [{do: Look at it.}]}
