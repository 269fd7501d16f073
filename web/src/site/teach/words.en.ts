// The English text of the top of the Teach page.
export const words = {
  onThisPage: 'On this page',
  cards: {
    exercise: 'Your own exercises',
    embed: 'Embed',
    scorm: 'SCORM',
    poll: 'Polls and drills',
    codes: 'Gradebook',
    code: 'Check code',
  },
  course: 'The course',
  rubric: 'The course’s rubric',
  title: 'Your own scenario',
  scenario:
    'Start the main lab with a message from your own system, with its budgets, TTL and side effect. Share then turns the scenario into a link, an embedded lab or a class poll.',
  createScenario: 'Create a scenario',
};
