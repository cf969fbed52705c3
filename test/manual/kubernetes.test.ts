import { apiServerCommand, etcdCommand, writeCredentials } from '../../bench/src/peers/kubernetes-programs.ts'
import type { Lab } from './lab/lab.ts'
import { testHowTo } from './lab/page.ts'

/** An API server on the operator's computer. Its Service `shop` has a load balancer and a ready pod. */
async function startCluster(lab: Lab) {
  const operator = lab.on('operator')
  const store = 'http://127.0.0.1:2379'
  writeCredentials(operator.pathOf('.'), 6443)
  operator.write('kubeconfig', operator.read('kubeconfig').replace(`${operator.pathOf('.')}/`, ''))
  // On a busy machine, the API server may give up its start.
  for (const command of [etcdCommand(store, 'http://127.0.0.1:2380'), apiServerCommand(6443, store)])
    await operator.run(`for try in 1 2 3; do ${command.join(' ')}; done &> ${command[0]}.log &`)
  await operator.run('export KUBECONFIG=~/kubeconfig; ln -s /run/lab/checkout windrose')
  await lab.untilShown('operator', 'sleep 1; kubectl get --raw /readyz && kubectl get namespace default', /Active/)
  const metadata = { name: 'shop', labels: { 'kubernetes.io/service-name': 'shop' } }
  const endpoints = [{ addresses: ['192.0.2.21'], conditions: { ready: true } }]
  operator.write(
    'pods.json',
    JSON.stringify({
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      metadata,
      addressType: 'IPv4',
      endpoints,
    }),
  )
  await operator.run(`kubectl create service loadbalancer shop --tcp=443 && kubectl create -f pods.json &&
    kubectl patch service shop --subresource=status -p '{"status":{"loadBalancer":{"ingress":[{"ip":"192.0.2.20"}]}}}'`)
}

testHowTo('kubernetes', async (lab, page) => {
  const operator = lab.on('operator')
  await startCluster(lab)
  await page.through('helm install')
  await lab.untilAccepted('cluster-fra.token')
  // In place of a kubelet: the pod's arguments, with its Secret and its service account.
  await operator.run(`mkdir /etc/windrose-controller
    for key in token ca.crt; do
      kubectl get secret windrose-token -o json | jq -r --arg key $key '.data[$key]' | base64 -d > /etc/windrose-controller/$key
    done
    jq --arg token "$(kubectl create token gslb-windrose-controller)" '.users[0].user.token = $token' kubeconfig > pod
    args=$(kubectl get deployment gslb-windrose-controller -o jsonpath='{..args[*]}')
    KUBECONFIG=pod windrose $args &> pod.log &`)
  await page.through('kubectl annotate')
  await lab.untilAnswered('shop.apps.gslb.example.com', '192.0.2.20')
  await lab.untilShown('operator', 'kubectl events', /Published/)
  await page.through('helm uninstall')
  await operator.shell('kill $! && wait $!')
  await page.through('source retire')
  await lab.untilAnswered('shop.apps.gslb.example.com', '')
})
