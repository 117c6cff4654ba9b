api_tasks = 3
standby   = true
