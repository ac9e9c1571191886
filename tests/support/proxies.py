"""The tests' own servers are on loopback, which a company's proxy can't reach."""


def bypass_proxy_on_loopback(environment):
    direct = environment.get("no_proxy") or environment.get("NO_PROXY")
    if direct != "*":  # which means every host only when it stands alone
        hosts = ",".join(filter(None, [direct, "127.0.0.1", "localhost"]))
        environment["no_proxy"] = environment["NO_PROXY"] = hosts
