visibility = 20 # seconds
