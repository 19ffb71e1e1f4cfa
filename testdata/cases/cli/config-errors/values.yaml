select: [yml]
exclude: ['#old']
