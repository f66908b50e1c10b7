import { lookup } from 'node:dns/promises';
import { readFileSync } from 'node:fs';

/** Resolves host and service names. */
export interface Names {
  address(host: string, family: 4 | 6): Promise<string | undefined>;
  port(service: string): number | undefined;
}

const SERVICES = '/etc/services';

/** Uses the system resolver and /etc/services. */
export const systemNames: Names = {
  async address(host, family) {
    try {
      return (await lookup(host, { family })).address;
    } catch {
      return undefined;
    }
  },
  port(service) {
    const line = /^\S+\s+(\d+)\/(?:tcp|udp)(?=\s|$)(.*)$/gm;
    for (const [all, port, others = ''] of readServices().matchAll(line)) {
      const names = [all.split(/\s/)[0], ...others.replace(/#.*/, '').split(/\s+/)];
      if (names.includes(service)) return Number(port);
    }
    return undefined;
  },
};

function readServices(): string {
  try {
    return readFileSync(SERVICES, 'utf8');
  } catch {
    return '';
  }
}
