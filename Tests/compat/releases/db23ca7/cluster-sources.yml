name: pay
sources: [../../captures/2.3.2/sync-delay]
