/** The timings and fence devices of both clusters. `TWIN_PROFILE` selects them. */
export interface Profile {
  readonly tokenSeconds: number;
  /** Of a start, stop, promotion or demotion that has work to do. */
  readonly agentSeconds: number;
  /** Of a fence agent's metadata, and of each time that it switches. */
  readonly deviceSeconds: number;
  /** One for each power supply of a host. Two form a fencing level. */
  readonly devices: readonly string[];
}

export const PROFILES: Readonly<Record<string, Profile>> = {
  lab: { tokenSeconds: 3, agentSeconds: 0, deviceSeconds: 0, devices: ['power'] },
  production: { tokenSeconds: 20, agentSeconds: 5, deviceSeconds: 3, devices: ['power-a', 'power-b'] },
};

/** Corosync's `token` plus `consensus`, with the `token_coefficient` of a third node. */
export const stallSeconds = ({ tokenSeconds }: Profile): number => 2.2 * (tokenSeconds + 0.65);
