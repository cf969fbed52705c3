// Asks each URL once a second with Go's HTTP client. bench/src/clients/programs.ts explains the arguments and the output.
package main

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"strconv"
	"strings"
	"time"

	"golang.org/x/net/http2"
)

func main() {
	for _, argument := range os.Args[1:] {
		fields := strings.Split(argument, ",")
		from, _ := strconv.ParseInt(fields[1], 10, 64)
		go ask(fields[0], time.UnixMilli(from), fields[2] == "tuned")
	}
	select {}
}

func ask(url string, from time.Time, isTuned bool) {
	client := http.Client{Timeout: 3 * time.Second}
	if isTuned {
		transport := http.DefaultTransport.(*http.Transport).Clone()
		h2, _ := http2.ConfigureTransports(transport)
		h2.ReadIdleTimeout, h2.PingTimeout = 10*time.Second, 5*time.Second
		client.Transport = transport
	}
	time.Sleep(time.Until(from))
	for {
		began, site := time.Now(), "-"
		if response, err := client.Get(url); err == nil {
			body, err := io.ReadAll(response.Body)
			response.Body.Close()
			if err == nil && response.StatusCode == 200 {
				site = string(body)
			}
		}
		time.Sleep(time.Second - time.Since(began))
		fmt.Println(url, began.UnixMilli(), time.Now().UnixMilli(), site)
	}
}
