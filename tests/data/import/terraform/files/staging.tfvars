api_tasks = 2
