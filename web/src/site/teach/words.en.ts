// The English text of the Teach page's own parts.
export const words = {
  onThisPage: 'On this page',
  cards: {
    codes: 'Gradebook',
    code: 'Check code',
    poll: 'Polls and drills',
    embed: 'Embed',
    scorm: 'SCORM',
    exercise: 'Your own exercises',
  },
  send: {
    title: 'Send the course',
    label: 'Link for your students',
    local: 'This link works only on your computer. Publish the site first: run “cargo xtask build”, and copy dist/site/ to a static host.',
  },
  link: { copy: 'Copy link', copied: 'Copied.', notCopied: 'Copying is blocked. Select the link and copy it manually.' },
  unbuilt: (file: string) => `The development server does not have this download. Run “cargo xtask build”, which writes ${file}.`,
  course: 'The course',
  rubric: 'The course’s rubric',
  title: 'Your own scenario',
  scenario:
    'Start the main lab with a message from your own system, with its budgets, TTL and side effect. Share then turns the scenario into a link, an embedded lab or a class poll.',
  createScenario: 'Create a scenario',
};
