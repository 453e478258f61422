"""The highly available cluster: inventory, configuration files and simulated hosts."""
