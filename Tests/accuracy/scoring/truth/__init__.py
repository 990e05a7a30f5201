"""What really happened in a capture. Times are epoch milliseconds of the true clock."""
