/** The capabilities of an agent standard. */
export interface AgentCapabilities {
  readonly provider: boolean;
  readonly parameters: boolean;
  /** Can be an instance of a unique clone. */
  readonly unique: boolean;
  readonly promotable: boolean;
  /** Takes the parameters that the cluster handles itself for fence devices. */
  readonly fencing: boolean;
}

const NONE: AgentCapabilities = {
  provider: false,
  parameters: false,
  unique: false,
  promotable: false,
  fencing: false,
};
const OCF: AgentCapabilities = { ...NONE, provider: true, parameters: true, unique: true, promotable: true };
const STONITH: AgentCapabilities = { ...NONE, parameters: true, unique: true, fencing: true };

export function agentCapabilities(standard: string | undefined): AgentCapabilities {
  switch (standard?.toLowerCase()) {
    case 'ocf':
      return OCF;
    case 'stonith':
      return STONITH;
    default:
      return NONE;
  }
}
