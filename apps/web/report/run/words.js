// The terms of the system that a scenario was imported from.
const TERMS = {slurm: {agent: 'node', Agent: 'Node'}, kubernetes: {agent: 'node', Agent: 'Node', task: 'pod', Task: 'Pod'}};

let terms = {};

export function useTermsOf(system) {
  terms = TERMS[system] || {};
}

// Translates `text` into the imported system's terms. The text must not contain names, which would be changed too.
export const inTerms = text => !text || !terms.agent ? text
  : text.replace(/\b([Aa])n agent\b/g, '$1 agent').replace(/\b([Aa]gent|[Tt]ask)(?=s?\b)/g, word => terms[word] || word);
