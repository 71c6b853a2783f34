costs: {}
