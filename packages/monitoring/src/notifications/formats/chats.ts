import { type Notification, type ReceiverFormat, STATELESS, shorten, TEXT_OCTETS_MAX } from './format.ts'

/** The format for a webhook of Slack. */
export const SLACK: ReceiverFormat = { ...STATELESS, compose: (message) => [composeForSlack(message)] }
/** The format for a workflow of Microsoft Teams. */
export const MICROSOFT_TEAMS: ReceiverFormat = { ...STATELESS, compose: (message) => [composeForTeams(message)] }

/** https://api.slack.com/reference/surfaces/formatting#escaping */
function composeForSlack(message: Notification): object {
  const { status, severity, text, link } = message
  const escaped = text.replace(/[&<>]/g, (sign) => ({ '&': '&amp;', '<': '&lt;', '>': '&gt;' })[sign]!)
  return {
    text: `${status === 'up' ? ':white_check_mark:' : severity === 'ticket' ? ':warning:' : ':rotating_light:'} ${escaped}${link && ` <${link}|windrose>`}`,
  }
}

/**
 * Composes an Adaptive Card for a workflow of Teams, which takes 28 KB. Unlike a TextBlock, a TextRun is not read as Markdown.
 * https://learn.microsoft.com/microsoftteams/platform/webhooks-and-connectors/how-to/add-incoming-webhook
 */
function composeForTeams(message: Notification): object {
  const { status, severity, text, link } = message
  const marked = `${status === 'up' ? '✅' : severity === 'ticket' ? '⚠️' : '🚨'} ${shorten(text, TEXT_OCTETS_MAX)}`
  const content = {
    $schema: 'http://adaptivecards.io/schemas/adaptive-card.json',
    type: 'AdaptiveCard',
    version: '1.2',
    body: [{ type: 'RichTextBlock', inlines: [{ type: 'TextRun', text: marked }] }],
    actions: link === '' ? [] : [{ type: 'Action.OpenUrl', title: 'Open windrose', url: link }],
  }
  return {
    type: 'message',
    attachments: [{ contentType: 'application/vnd.microsoft.card.adaptive', contentUrl: null, content }],
  }
}
